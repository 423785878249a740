package org.nakhoda.node.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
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

    private static final HexFormat HEX = HexFormat.of();

    record Route(IpPrefix destination, IpAddress gateway, String device) {
        boolean isToOneAddress() {
            return destination.length() == destination.address().bits();
        }

        boolean isOnPodLink() {
            return device.startsWith(POD_LINK);
        }
    }

    /** @param routes from {@link #readRoutes} */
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

    /** The routes of both families. */
    static List<Route> readRoutes() throws IOException {
        List<Route> routes = new ArrayList<>();
        for (String[] fields : table("route").stream().skip(1).toList()) {
            int length = Integer.bitCount(HexFormat.fromHexDigits(fields[7]));
            routes.add(new Route(new IpPrefix(ipv4(fields[1]), length), ipv4(fields[2]), fields[0]));
        }
        for (String[] fields : table("ipv6_route")) {
            IpPrefix destination =
                    new IpPrefix(IpAddress.of(HEX.parseHex(fields[0])), HexFormat.fromHexDigits(fields[1]));
            routes.add(
                    new Route(destination, IpAddress.of(HEX.parseHex(fields[4])), fields.length > 9 ? fields[9] : ""));
        }
        return routes;
    }

    /** A kernel without IPv6 has no file for it. */
    private static List<String[]> table(String name) throws IOException {
        Path file = Path.of("/proc/net", name);
        return Files.exists(file)
                ? Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                        .map(line -> line.strip().split("\\s+", -1))
                        .toList()
                : List.of();
    }

    private static IpAddress ipv4(String hex) {
        return IpAddress.of(ByteBuffer.allocate(4)
                .order(ByteOrder.nativeOrder())
                .putInt(HexFormat.fromHexDigits(hex))
                .array());
    }
}
