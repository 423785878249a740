package org.nakhoda.node.network;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.host.process.HostCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The device that has the node's own addresses in the cluster's networks: the first one of each of its ranges of pods, which is
 * the pods' gateway, and those of cluster DNS, so that a query is answered on the node it comes from. Routes send service
 * addresses to it and refuse pod addresses that no node has: nothing for the cluster's own networks ever leaves by another
 * interface.
 *
 * <p>Pods have links of their own to the node. Those that an earlier release made hang on this bridge for as long as they
 * live. They believe to be on one link with all pods of the node, so the node answers for the others.
 */
public final class NodeAddressDevice {
    public static final String NAME = "nakhoda0";

    private static final Logger LOG = LoggerFactory.getLogger(NodeAddressDevice.class);

    private final List<IpRange> clusterCidrs;
    private final List<IpRange> serviceCidrs;
    private final Collection<IpAddress> dnsAddresses;

    /**
     * What there is already.
     *
     * @param addresses with their prefix lengths
     * @param pods whether pods of an earlier release hang on it
     */
    record BridgeState(boolean exists, List<String> addresses, boolean pods) {
        static final BridgeState NOTHING = new BridgeState(false, List.of(), false);
    }

    /** Each has IPv6 beside IPv4 or not; of a family in which the node has no range nothing is set up. */
    public NodeAddressDevice(
            List<IpRange> clusterCidrs, List<IpRange> serviceCidrs, Collection<IpAddress> dnsAddresses) {
        this.clusterCidrs = clusterCidrs;
        this.serviceCidrs = serviceCidrs;
        this.dnsAddresses = dnsAddresses;
    }

    /**
     * Makes it, or brings it into shape; can be run again at any time.
     *
     * @return the kernel options that it depends on, as files below {@code /proc/sys/net}
     */
    public Set<String> ensure(List<IpRange> podCidrs) throws IOException {
        if (hasIpv6(podCidrs)) {
            Ipv6Sysctls.prepare();
        }
        BridgeState present = present();
        for (String command : commands(podCidrs, present)) {
            HostCommand.run(("ip " + command).split(" "));
        }
        Map<String, String> options = options(podCidrs, present);
        set(options);
        if (!present.exists) {
            LOG.info("Set up the bridge {} for the pod network {}", NAME, podCidrs);
        }
        return options.keySet();
    }

    /** @param options the kernel's, as files below {@code /proc/sys/net} */
    static void set(Map<String, String> options) throws IOException {
        for (Map.Entry<String, String> option : options.entrySet()) {
            Path file = Path.of("/proc/sys/net", option.getKey());
            if (!Files.readString(file).strip().equals(option.getValue())) {
                Files.writeString(file, option.getValue());
            }
        }
    }

    private static boolean hasIpv6(List<IpRange> podCidrs) {
        return podCidrs.stream().anyMatch(range -> range.family() == Family.IPV6);
    }

    private static BridgeState present() throws IOException {
        // asks the process's own network namespace; /sys may show another one's
        NetworkInterface device = NetworkInterface.getByName(NAME);
        if (device == null) {
            return BridgeState.NOTHING;
        }
        List<String> addresses = device.getInterfaceAddresses().stream()
                .map(own -> own.getAddress().getHostAddress() + "/" + own.getNetworkPrefixLength())
                .toList();
        return new BridgeState(
                true,
                addresses,
                !HostCommand.run("ip", "link", "show", "master", NAME).isBlank());
    }

    /** What {@code ip} is to be told. */
    List<String> commands(List<IpRange> podCidrs, BridgeState present) {
        List<String> commands = new ArrayList<>();
        if (!present.exists) {
            commands.add("link add " + NAME + " type bridge");
        }
        commands.add("link set " + NAME + " up");
        for (IpRange pods : podCidrs) {
            IpAddress gateway = PodCidrs.gateway(pods);
            commands.add(addition(gateway, NAME));
            dnsAddresses.stream()
                    .filter(address -> Family.of(address) == pods.family())
                    .forEach(address -> commands.add(addition(address, NAME)));
            String whole = gateway + "/" + pods.prefixLength();
            if (!present.pods && present.addresses.contains(whole)) {
                commands.add("address delete " + whole + " dev " + NAME);
            }
            ofFamily(serviceCidrs, pods)
                    .forEach(
                            services -> commands.add("route replace " + services + " dev " + NAME + " src " + gateway));
            ofFamily(clusterCidrs, pods)
                    .forEach(cluster -> commands.add("route replace unreachable " + cluster + " metric 4096"));
        }
        return commands;
    }

    /** Nobody else has these addresses, so that nobody is asked for them, which would take a second. */
    static String addition(IpAddress address, String device) {
        return "address replace " + IpPrefix.of(address) + " dev " + device + (address.isIpv4() ? "" : " nodad");
    }

    private static Stream<IpRange> ofFamily(List<IpRange> ranges, IpRange like) {
        return ranges.stream().filter(range -> range.family() == like.family());
    }

    /** The kernel's, as files below {@code /proc/sys/net}. */
    Map<String, String> options(List<IpRange> podCidrs, BridgeState present) {
        Map<String, String> options = new TreeMap<>();
        options.put("ipv4/ip_forward", "1");
        // Node ports answer at 127.0.0.1; the proxy's guard chain drops what others send to loopback addresses.
        options.put("ipv4/conf/default/route_localnet", "1"); // links of pods are made later
        options.put("ipv4/conf/" + NAME + "/route_localnet", "1");
        if (hasIpv6(podCidrs)) {
            options.put("ipv6/conf/all/forwarding", "1");
            // A pod's link would be silent for a second or two, until it is sure that nobody else has its address.
            options.put("ipv6/conf/default/accept_dad", "0");
        }
        if (present.pods) {
            options.put("ipv4/conf/" + NAME + "/proxy_arp", "1");
            options.put("ipv4/neigh/" + NAME + "/proxy_delay", "0");
            if (Files.exists(Path.of("/proc/sys/net/bridge/bridge-nf-call-iptables"))) {
                // Traffic between two pods of the bridge passes the service rules too.
                options.put("bridge/bridge-nf-call-iptables", "1");
            }
        }
        return options;
    }

    /** Takes the bridge and the routes away. */
    public static void remove(List<IpRange> clusterCidrs) throws IOException {
        if (NetworkInterface.getByName(NAME) != null) {
            HostCommand.run("ip", "link", "delete", NAME);
        }
        for (IpRange cluster : clusterCidrs) {
            String family = cluster.family() == Family.IPV4 ? "-4" : "-6";
            String routes = HostCommand.run("ip", family, "route", "show", "type", "unreachable", cluster.toString());
            if (!routes.isBlank()) {
                HostCommand.run("ip", "route", "delete", "unreachable", cluster.toString(), "metric", "4096");
            }
        }
    }
}
