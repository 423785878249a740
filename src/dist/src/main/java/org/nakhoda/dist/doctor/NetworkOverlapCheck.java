package org.nakhoda.dist.doctor;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.config.resolver.HostAddress;
import org.nakhoda.config.settings.Settings;

/**
 * Whether the cluster's networks leave the host's own alone: a machine whose address could be a pod's is out of reach for
 * others. A network of the host that is larger than the cluster's and has its address elsewhere does no harm.
 */
final class NetworkOverlapCheck {
    /** @param own whether it is the machine's own, and not one that containers have here */
    record Link(String name, String address, boolean own) {}

    private NetworkOverlapCheck() {}

    /**
     * @param fresh whether the cluster's networks can still be chosen. Then every interface counts, such as a VLAN, a bond or a VPN, unless
     *     another network has devices of its own here
     */
    static List<Link> here(Settings settings, List<HostAddress> addresses, boolean fresh) {
        return addresses.stream()
                .map(each -> new Link(
                        each.device(),
                        each.address(),
                        Files.exists(Path.of("/sys/class/net", each.device(), "device"))
                                || each.address().equals(settings.nodeAddress())
                                || fresh && settings.ownNetwork() && !each.ofPodNetwork()))
                .toList();
    }

    /** The host would lose a name server whose address the cluster takes, unless it is meant to be cluster DNS. */
    static List<String> nameServerFaults(Settings settings, List<String> resolvConf) {
        List<String> faults = new ArrayList<>();
        for (String line : resolvConf) {
            String[] words = line.strip().split("\\s+");
            if (words.length > 1 && words[0].equals("nameserver") && !words[1].equals(settings.dnsServiceAddress())) {
                IpAddress.tryParse(words[1]).ifPresent(server -> {
                    taken("cluster-cidr", settings.clusterCidrs(), server).ifPresent(faults::add);
                    taken("service-cidr", settings.serviceCidrs(), server).ifPresent(faults::add);
                });
            }
        }
        return faults;
    }

    private static Optional<String> taken(String setting, List<IpRange> ranges, IpAddress server) {
        return ranges.stream()
                .filter(range -> range.toPrefix().contains(server))
                .findFirst()
                .map(range -> setting + " " + range + " contains this machine's name server " + server
                        + "; choose an unused network with --" + setting);
    }

    /** Pods reach the API server and their node at the node's address, which their own loopback device would answer. */
    static Optional<String> loopbackFault(Settings settings) {
        return settings.nodeAddress().startsWith("127.")
                ? Optional.of("pods cannot reach the API server at the node address " + settings.nodeAddress()
                        + "; connect this machine to a network, or set its address with --node-address. On a"
                        + " machine without a network, add an address with `ip address add 192.0.2.1/32 dev" + " lo`")
                : Optional.empty();
    }

    static List<String> faults(Settings settings, List<Link> links) {
        List<String> faults = new ArrayList<>();
        settings.clusterCidrs().forEach(r -> faults.addAll(within("cluster-cidr", r, links)));
        settings.serviceCidrs().forEach(r -> faults.addAll(within("service-cidr", r, links)));
        return faults;
    }

    private static List<String> within(String setting, IpRange range, List<Link> links) {
        return links.stream()
                .filter(Link::own)
                .filter(link -> IpRange.Family.of(link.address()) == range.family() && range.contains(link.address()))
                .map(link -> setting + " " + range + " contains this machine's own address " + link.address() + " ("
                        + link.name() + "); choose an unused network with --" + setting)
                .toList();
    }
}
