package org.nakhoda.node.policy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.firewall.NftTable;

/**
 * A node and its pods as network namespaces of the test's own, linked as the CNI plugin {@code ptp} does it. Nothing listens
 * in them: whether a packet gets through is seen at the node, behind the rules.
 */
final class PodNetwork implements AutoCloseable {
    /** The node's own packet filter: what came to be judged, and what was let through. */
    private static final String WATCH = """
            add table inet watch
            add set inet watch sent4 { type ipv4_addr . ipv4_addr . inet_proto . inet_service; }
            add set inet watch sent6 { type ipv6_addr . ipv6_addr . inet_proto . inet_service; }
            add set inet watch passed4 { type ipv4_addr . ipv4_addr . inet_proto . inet_service; }
            add set inet watch passed6 { type ipv6_addr . ipv6_addr . inet_proto . inet_service; }
            add set inet watch arrived { type inet_service; }
            add set inet watch delivered { type inet_service; }
            add chain inet watch first { type filter hook prerouting priority -400; }
            add chain inet watch local { type filter hook input priority 100; }
            add rule inet watch first iifname "veth*" meta l4proto { tcp, udp } add @arrived { th dport }
            add rule inet watch local meta l4proto { tcp, udp } add @delivered { th dport }
            add chain inet watch before { type filter hook forward priority -100; }
            add chain inet watch after { type filter hook forward priority 100; }
            add rule inet watch after meta l4proto { tcp, udp } add @delivered { th dport }
            add rule inet watch before ct direction original add @sent4 { ip saddr . ip daddr . meta l4proto . th dport }
            add rule inet watch before ct direction original add @sent6 { ip6 saddr . ip6 daddr . meta l4proto . th dport }
            add rule inet watch after ct direction original add @passed4 { ip saddr . ip daddr . meta l4proto . th dport }
            add rule inet watch after ct direction original add @passed6 { ip6 saddr . ip6 daddr . meta l4proto . th dport }
            """;

    private static final Pattern ELEMENT = Pattern.compile("([0-9a-f.:]+) \\. ([0-9a-f.:]+) \\. (\\w+) \\. (\\d+)");

    private final String prefix = "nkp-" + ProcessHandle.current().pid() + "-";
    private final String node = prefix + "node";
    private final Map<String, List<String>> pods = new TreeMap<>();

    /** @param addresses of both families, by the pod's name */
    PodNetwork(Map<String, List<String>> addresses) throws IOException {
        pods.putAll(addresses);
        HostCommand.run("ip", "netns", "add", node);
        inside(node, "echo 1 > /proc/sys/net/ipv4/ip_forward; echo 1 > /proc/sys/net/ipv6/conf/all/forwarding");
        for (Map.Entry<String, List<String>> pod : pods.entrySet()) {
            link(namespace(pod.getKey()), pod.getValue().get(0), pod.getValue().get(1));
        }
        inside(
                node,
                "set -e; ip link set lo up",
                "ip address add 10.96.0.10/32 dev lo; ip address add fd00:96::a/128 dev lo",
                "ip address add 10.244.0.1/32 dev lo",
                "ip link add uplink type veth peer beyond; ip link set uplink up; ip link set beyond up; ip route add 192.0.2.0/24 dev uplink");
        load(WATCH);
    }

    private String namespace(String pod) {
        return prefix + pod.replace('/', '-');
    }

    private void link(String pod, String ipv4, String ipv6) throws IOException {
        String port = "veth" + ipv4.substring(ipv4.lastIndexOf('.') + 1);
        HostCommand.run("ip", "netns", "add", pod);
        inside(
                node,
                "set -e; ip link add " + port + " type veth peer eth0 netns " + pod,
                "ip address add 169.254.1.1/32 dev " + port,
                "ip address add fe80::1/64 dev " + port + " nodad",
                "ip link set " + port + " up",
                "ip route add " + ipv4 + " dev " + port,
                "ip route add " + ipv6 + " dev " + port);
        inside(
                pod,
                "set -e; ip link set lo up; ip address add " + ipv4 + "/32 dev eth0",
                "ip address add " + ipv6 + "/128 dev eth0 nodad",
                "ip link set eth0 up",
                "ip route add default via 169.254.1.1 dev eth0 onlink",
                "ip route add default via fe80::1 dev eth0");
    }

    private static String inside(String namespace, String... lines) throws IOException {
        return HostCommand.run("ip", "netns", "exec", namespace, "bash", "-c", String.join("\n", lines));
    }

    private void load(String script) throws IOException {
        HostCommand.runWithInput(script, "ip", "netns", "exec", node, "nft", "-f", "-");
    }

    void apply(NftTable table) throws IOException {
        load(table.replacement());
    }

    /**
     * Lets every pod call every other one.
     *
     * @param protocol tcp or udp
     * @return {@code from -> to:port} of all that got through
     */
    Set<String> reached(NftFamily family, String protocol, int... ports) throws IOException {
        load("flush set inet watch sent" + family.suffix + "\nflush set inet watch passed" + family.suffix + "\n");
        Set<String> all = new TreeSet<>();
        List<Process> callers = new ArrayList<>();
        try {
            for (String from : pods.keySet()) {
                StringBuilder calls = new StringBuilder();
                for (String to : pods.keySet()) {
                    for (int port : ports) {
                        if (!to.equals(from)) {
                            all.add(from + " -> " + to + ":" + port);
                            calls.append("(echo > /dev/%s/%s/%d) &\n".formatted(protocol, address(to, family), port));
                        }
                    }
                }
                callers.add(new ProcessBuilder("ip", "netns", "exec", namespace(from), "bash", "-c", calls + "wait")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start());
            }
            // what is refused stays unanswered, so the callers' ends say nothing
            while (!seen("sent", family, protocol).containsAll(all)) {
                Thread.onSpinWait();
            }
            return seen("passed", family, protocol);
        } finally {
            callers.forEach(caller -> {
                caller.descendants().forEach(ProcessHandle::destroyForcibly);
                caller.destroyForcibly();
            });
        }
    }

    /**
     * Whether the node's rules let the first packet of a call pass, to the node itself or beyond.
     *
     * @param source an address for the pod to send from; empty for its own
     */
    boolean passes(String pod, String source, String protocol, String address, int port) throws IOException {
        load("flush set inet watch arrived\nflush set inet watch delivered\n");
        String forged = source + " dev eth0" + (source.contains(":") ? " nodad" : "");
        String route = address + (address.contains(":") ? " via fe80::1" : " via 169.254.1.1 onlink") + " dev eth0 src "
                + source;
        if (!source.isEmpty()) {
            // the gateway is resolved from the real address first, as a forger would do
            passes(pod, "", "udp", address, 9);
            inside(namespace(pod), "set -e; ip address add " + forged, "ip route add " + route);
        }
        Process caller = new ProcessBuilder(
                        "ip",
                        "netns",
                        "exec",
                        namespace(pod),
                        "bash",
                        "-c",
                        "echo > /dev/%s/%s/%d".formatted(protocol, address, port))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            while (!contains("arrived", port)) {
                Thread.onSpinWait();
            }
            return contains("delivered", port);
        } finally {
            caller.destroyForcibly().onExit().join();
            if (!source.isEmpty()) {
                inside(
                        namespace(pod),
                        "ip route delete " + address,
                        "ip address delete " + source + (source.contains(":") ? "/128" : "/32") + " dev eth0");
            }
        }
    }

    private boolean contains(String set, int port) throws IOException {
        return Pattern.compile("\\b" + port + "\\b")
                .matcher(inside(node, "nft list set inet watch " + set))
                .find();
    }

    private String address(String pod, NftFamily family) {
        return pods.get(pod).get(family.ordinal());
    }

    private Set<String> seen(String set, NftFamily family, String protocol) throws IOException {
        Map<String, String> names = pods.keySet().stream().collect(Collectors.toMap(p -> address(p, family), p -> p));
        String listed = inside(node, "nft list set inet watch " + set + family.suffix);
        return ELEMENT.matcher(listed)
                .results()
                .filter(element -> element.group(3).equals(protocol))
                .map(element ->
                        names.get(element.group(1)) + " -> " + names.get(element.group(2)) + ":" + element.group(4))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close() throws IOException {
        for (String pod : pods.keySet()) {
            HostCommand.run("ip", "netns", "delete", namespace(pod));
        }
        HostCommand.run("ip", "netns", "delete", node);
    }
}
