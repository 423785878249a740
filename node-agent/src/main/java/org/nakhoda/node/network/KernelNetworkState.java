package org.nakhoda.node.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;

/**
 * What the kernel holds of the node's network, read without starting a process, so that it can be compared every few seconds.
 *
 * @param routes except those to single addresses and those of pods' links, which change with every pod
 * @param addresses of the {@link NodeAddressDevice}
 * @param options values by file below {@code /proc/sys/net}
 */
record KernelNetworkState(Set<Route> routes, Set<InetAddress> addresses, Map<String, String> options) {
    /** How the CNI plugin {@code ptp} starts the name of a pod's link. */
    private static final String POD_LINK = "veth";

    record Route(IpPrefix destination, IpAddress gateway, String device) {
        boolean isToOneAddress() {
            return destination.length() == destination.address().bits();
        }

        boolean isOnPodLink() {
            return device.startsWith(POD_LINK);
        }
    }

    /** @param routes from {@link RouteTableReader} */
    static KernelNetworkState read(List<Route> routes, Set<String> options) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (String option : options) {
            Path file = Path.of("/proc/sys/net", option);
            values.put(option, Files.exists(file) ? Files.readString(file) : "");
        }
        NetworkInterface bridge = NetworkInterface.getByName(NodeAddressDevice.NAME);
        return new KernelNetworkState(
                routes.stream()
                        .filter(route -> !route.isToOneAddress()
                                && route.destination.address().isGlobalUnicast())
                        .collect(Collectors.toSet()),
                bridge == null ? Set.of() : bridge.inetAddresses().collect(Collectors.toSet()),
                values);
    }
}
