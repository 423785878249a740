package org.nakhoda.node.network;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.host.process.HostCommand;

/**
 * The network setup for Services on a node whose pods another CNI connects: the device of {@link NodeAddressDevice} has the cluster DNS address and
 * the route to the Service network, and nothing for pods.
 */
final class ServiceOnlyNetworkSetup {
    private static final String BRIDGED_TRAFFIC = "bridge/bridge-nf-call-iptables";

    private final List<IpRange> serviceCidrs;
    private final List<IpAddress> dnsAddresses;

    ServiceOnlyNetworkSetup(List<IpRange> serviceCidrs, List<IpAddress> dnsAddresses) {
        this.serviceCidrs = serviceCidrs;
        this.dnsAddresses = dnsAddresses;
    }

    /** See {@link NodeAddressDevice#ensure}. */
    Set<String> ensure(List<String> nodeAddresses) throws IOException {
        boolean exists = NetworkInterface.getByName(NodeAddressDevice.NAME) != null;
        for (String command : commands(nodeAddresses, exists)) {
            HostCommand.run(("ip " + command).split(" "));
        }
        Map<String, String> options = options(Files.exists(Path.of("/proc/sys/net", BRIDGED_TRAFFIC)));
        NodeAddressDevice.set(options);
        return options.keySet();
    }

    /**
     * What {@code ip} is to be told.
     *
     * @param nodeAddresses by which the node's own processes reach services, as there may be no default route
     */
    List<String> commands(List<String> nodeAddresses, boolean exists) {
        List<String> commands = new ArrayList<>();
        if (!exists) {
            commands.add("link add " + NodeAddressDevice.NAME + " type bridge");
        }
        dnsAddresses.forEach(address -> commands.add(NodeAddressDevice.addition(address, NodeAddressDevice.NAME)));
        commands.add("link set " + NodeAddressDevice.NAME + " up");
        for (IpRange services : serviceCidrs) {
            nodeAddresses.stream()
                    .map(IpAddress::parse)
                    .filter(address -> Family.of(address) == services.family())
                    .findFirst()
                    .ifPresent(address -> commands.add(
                            "route replace " + services + " dev " + NodeAddressDevice.NAME + " src " + address));
        }
        return commands;
    }

    /** @param filtersBridges whether the kernel can show bridged packets to the service rules */
    static Map<String, String> options(boolean filtersBridges) {
        Map<String, String> options = new TreeMap<>();
        options.put("ipv4/ip_forward", "1");
        // Node ports answer at 127.0.0.1, whatever link the other network gives a pod later.
        options.put("ipv4/conf/default/route_localnet", "1");
        if (filtersBridges) {
            // The other network may have pods on a bridge, as Flannel has.
            options.put(BRIDGED_TRAFFIC, "1");
        }
        return options;
    }
}
