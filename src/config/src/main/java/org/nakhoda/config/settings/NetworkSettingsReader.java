package org.nakhoda.config.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.api.validation.AddressValidation;

/** Reads the settings that name the cluster's networks: an IPv4 one each, and an IPv6 one beside it for both families. */
final class NetworkSettingsReader {
    /** As many parts as the controller manager of Kubernetes can keep apart. */
    private static final int MOST_IPV6_PARTS_BITS = 16;

    private final List<String> faults;

    /** @param faults gets what is wrong */
    NetworkSettingsReader(List<String> faults) {
        this.faults = faults;
    }

    /** @return the IPv4 network first; none if there are faults */
    List<IpRange> pods(String text) {
        String[] parts = text.split(",", -1);
        try {
            IpRange first = IpRange.parse(withoutLeadingZeros(parts[0].strip()));
            if (first.family() != Family.IPV4 || first.prefixLength() == 0) {
                throw new IllegalArgumentException(
                        "\"" + parts[0].strip() + "\" is not an IPv4 network such as 10.244.0.0/16");
            }
            if (parts.length == 1) {
                return List.of(first);
            }
            IpRange second = IpRange.parse(parts[1].strip());
            if (parts.length == 2 && second.family() == Family.IPV6) {
                return List.of(first, second);
            }
            faults.add("cluster-cidr: specify one IPv4 network, and at most one IPv6 network after it");
        } catch (IllegalArgumentException e) {
            faults.add("cluster-cidr: " + e.getMessage());
        }
        return List.of();
    }

    /** Released versions accept {@code 10.010.0.0/16} in this one setting, and read it as decimal. */
    private static String withoutLeadingZeros(String network) {
        return network.replaceAll("\\b0+(?=\\d)", "");
    }

    /** See {@link Settings#balancerAddresses}. */
    Optional<List<IpRange>> balancers(String text) {
        return switch (text) {
            case "none" -> Optional.empty();
            case "nodes" -> Optional.of(List.of());
            default -> Optional.of(ranges(Setting.LOAD_BALANCER, text, "nodes or none"));
        };
    }

    /** See {@link Settings#nodePortAddresses}. */
    List<IpRange> nodePorts(String text, List<String> nodeAddresses) {
        return switch (text) {
            case "" -> List.of();
            case "primary" ->
                nodeAddresses.stream()
                        .filter(AddressValidation::isIp)
                        .map(address ->
                                IpRange.around(address, Family.of(address).bits()))
                        .toList();
            default -> ranges(Setting.NODE_PORT_ADDRESSES, text, "primary");
        };
    }

    private List<IpRange> ranges(Setting setting, String text, String words) {
        List<IpRange> ranges = new ArrayList<>();
        for (String range : text.split(",", -1)) {
            try {
                ranges.add(IpRange.parse(range.strip()));
            } catch (IllegalArgumentException e) {
                faults.add(setting.key() + ": " + e.getMessage() + "; other valid values: " + words);
            }
        }
        return List.copyOf(ranges);
    }

    /** Checks the prefix lengths of what each node gets of the pods' networks. */
    void checkParts(List<IpRange> pods, int ipv4, int ipv6) {
        for (IpRange range : pods) {
            boolean four = range.family() == Family.IPV4;
            int prefix = four ? ipv4 : ipv6;
            String setting = (four ? "node-cidr-mask: " : "node-cidr-mask-ipv6: ") + prefix;
            if (prefix < range.prefixLength()) {
                faults.add(setting + " is shorter than the prefix of cluster-cidr " + range);
            } else if (!four && prefix > range.prefixLength() + MOST_IPV6_PARTS_BITS) {
                faults.add(setting + " is more than " + MOST_IPV6_PARTS_BITS
                        + " bits longer than the prefix of cluster-cidr " + range);
            }
        }
    }

    /** @return in the order that is given, the primary family first */
    List<IpRange> services(String text, List<IpRange> pods) {
        List<IpRange> ranges = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            try {
                ranges.add(IpRange.parse(part.strip()));
            } catch (IllegalArgumentException e) {
                faults.add("service-cidr: " + e.getMessage());
                return ranges;
            }
        }
        long four =
                ranges.stream().filter(range -> range.family() == Family.IPV4).count();
        if (four != 1 || ranges.size() > 2) {
            faults.add("service-cidr: specify one IPv4 network and at most one IPv6 network");
        }
        for (IpRange range : ranges) {
            pods.stream()
                    .filter(range::overlaps)
                    .forEach(pod -> faults.add("service-cidr: " + range + " overlaps cluster-cidr " + pod));
            if (range.family() == Family.IPV4 && range.size() < 16) {
                faults.add("service-cidr: " + range + " has too few addresses; /28 is the smallest network");
            }
            if (range.family() == Family.IPV6 && (range.prefixLength() < 64 || range.size() < 16)) {
                faults.add("service-cidr: " + range + " must have a prefix length from 64 to 124");
            }
        }
        return ranges;
    }
}
