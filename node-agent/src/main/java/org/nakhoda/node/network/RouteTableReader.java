package org.nakhoda.node.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringTokenizer;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.node.network.KernelNetworkState.Route;

/** Reads the kernel's routes from {@code /proc}. There is one for each node, so they are parsed only when they have changed. Not thread-safe. */
final class RouteTableReader {
    private static final HexFormat HEX = HexFormat.of();

    private String ipv4Text = "";
    private String ipv6Text = "";
    private List<Route> ipv4 = List.of();
    private List<Route> ipv6 = List.of();

    /** The routes of both families. */
    List<Route> read() throws IOException {
        String text = table("route");
        if (!text.equals(ipv4Text)) {
            ipv4 = text.lines().skip(1).map(line -> ipv4Route(fields(line))).toList();
            ipv4Text = text;
        }
        text = table("ipv6_route");
        if (!text.equals(ipv6Text)) {
            ipv6 = text.lines().map(line -> ipv6Route(fields(line))).toList();
            ipv6Text = text;
        }
        List<Route> routes = new ArrayList<>(ipv4);
        routes.addAll(ipv6);
        return routes;
    }

    /** A kernel without IPv6 has no file for it. */
    private static String table(String name) throws IOException {
        Path file = Path.of("/proc/net", name);
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }

    private static List<String> fields(String line) {
        List<String> fields = new ArrayList<>();
        for (StringTokenizer words = new StringTokenizer(line); words.hasMoreTokens(); ) {
            fields.add(words.nextToken());
        }
        return fields;
    }

    private static Route ipv4Route(List<String> fields) {
        int length = Integer.bitCount(HexFormat.fromHexDigits(fields.get(7)));
        return new Route(new IpPrefix(ipv4(fields.get(1)), length), ipv4(fields.get(2)), fields.get(0));
    }

    private static Route ipv6Route(List<String> fields) {
        return new Route(
                new IpPrefix(IpAddress.of(HEX.parseHex(fields.get(0))), HexFormat.fromHexDigits(fields.get(1))),
                IpAddress.of(HEX.parseHex(fields.get(4))),
                fields.size() > 9 ? fields.get(9) : "");
    }

    private static IpAddress ipv4(String hex) {
        return IpAddress.of(ByteBuffer.allocate(4)
                .order(ByteOrder.nativeOrder())
                .putInt(HexFormat.fromHexDigits(hex))
                .array());
    }
}
