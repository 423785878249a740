package org.nakhoda.node.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.network.NodeAddressDevice.BridgeState;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Nodes as network namespaces of the test's own, with pods that the real CNI plugins link to them. */
class PodLinksTest {
    private static final Path PLUGINS = Path.of("/usr/lib/cni");
    private static final NodeAddressDevice BRIDGE = new NodeAddressDevice(
            List.of(IpRange.parse("10.244.0.0/16"), IpRange.parse("fd00:10:244::/56")),
            List.of(IpRange.parse("10.96.0.0/16"), IpRange.parse("fd00:10:96::/112")),
            List.of(IpAddress.parse("10.96.0.10"), IpAddress.parse("fd00:10:96::a")));

    private final String prefix = "nkl-" + ProcessHandle.current().pid() + "-";
    private final List<String> namespaces = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeEach
    void checkHost() {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        assumeTrue(Files.exists(PLUGINS.resolve("ptp")), "the CNI plugins are not installed");
    }

    @AfterEach
    void removeNamespaces() throws IOException {
        for (String namespace : namespaces) {
            HostCommand.run("ip", "netns", "delete", namespace);
        }
    }

    @Test
    void pods_of_one_node_reach_each_other_through_it() throws IOException {
        List<IpRange> ranges = ranges(1);
        String node = node(ranges, BridgeState.NOTHING);
        ArrayNode network = plugins(ranges, 1450);
        String first = pod(node, "first", network);
        String second = pod(node, "second", network);
        inside(
                node,
                "nft",
                "add table inet seen; add chain inet seen f { type filter hook forward priority 0; };"
                        + " add rule inet seen f ip saddr 10.244.1.2 ip daddr 10.244.1.3 counter;"
                        + " add rule inet seen f ip6 saddr fd00:10:244:1::2 ip6 daddr fd00:10:244:1::3 counter");

        assertThat(answers(first, "10.244.1.3")).isTrue();
        assertThat(answers(second, "10.244.1.2")).isTrue();
        assertThat(answers(first, "fd00:10:244:1::3")).isTrue();
        assertThat(answers(second, "fd00:10:244:1::2")).isTrue();
        assertThat(inside(node, "nft", "list table inet seen")).doesNotContain("counter packets 0");
        assertThat(inside(first, "ip", "link", "show", "eth0")).contains("mtu 1450");
    }

    @Test
    void pods_reach_their_nodes_dns_and_nobody_at_addresses_that_no_pod_has() throws IOException {
        List<IpRange> ranges = ranges(1);
        String pod = pod(node(ranges, BridgeState.NOTHING), "pod", plugins(ranges, 1500));

        assertThat(answers(pod, "10.96.0.10")).isTrue();
        assertThat(answers(pod, "fd00:10:96::a")).isTrue();
        assertThat(answers(pod, "10.244.9.9")).isFalse();
        assertThat(answers(pod, "fd00:10:244:9::9")).isFalse();
    }

    @Test
    void the_node_accepts_no_router_advertisements_from_pods() throws IOException {
        List<IpRange> ranges = List.of(IpRange.parse("10.244.1.0/24"));
        String node = node(ranges, BridgeState.NOTHING);
        pod(node, "pod", plugins(ranges, 1500));

        // the policy rules recognize a pod's link by this name too
        assertThat(inside(node, "sh", "-c", "cat /proc/sys/net/ipv6/conf/veth*/accept_ra"))
                .isEqualTo("0\n");
    }

    @Test
    void pods_from_before_an_upgrade_reach_new_ones_and_leave_as_they_do() throws IOException {
        List<IpRange> ranges = List.of(IpRange.parse("10.244.1.0/24"));
        String node = namespace("node");
        run(node, List.of("link set lo up", "link add nakhoda0 type bridge", "address add 10.244.1.1/24 dev nakhoda0"));
        ArrayNode bridged = plugins(ranges, 1500);
        ((ObjectNode) bridged.get(0)).put("type", "bridge").put("bridge", "nakhoda0");
        ((ObjectNode) bridged.get(0)).put("isGateway", true).put("hairpinMode", true);
        String before = pod(node, "before", bridged);
        upgrade(node, ranges, new BridgeState(true, List.of("10.244.1.1/24"), true));
        ArrayNode network = plugins(ranges, 1500);
        String after = pod(node, "after", network);

        assertThat(answers(before, "10.244.1.3")).isTrue();
        assertThat(answers(after, "10.244.1.2")).isTrue();
        cni("DEL", node, before, (ObjectNode) network.get(0));
        assertThat(inside(node, "ip", "link", "show", "master", "nakhoda0")).isBlank();
        assertThat(folder.resolve("10.244.1.0/nakhoda/10.244.1.2")).doesNotExist();

        upgrade(node, ranges, new BridgeState(true, List.of("10.244.1.1/24"), false));
        assertThat(inside(node, "ip", "-4", "address", "show", "dev", "nakhoda0"))
                .as("once the last one is gone, its link reaches the node only")
                .contains("10.244.1.1/32")
                .doesNotContain("10.244.1.1/24");
        assertThat(answers(after, "10.244.1.1")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodes_reach_each_others_pods_on_one_link_and_beyond(boolean sameLink) throws IOException {
        String one = node(ranges(1), BridgeState.NOTHING);
        String two = node(ranges(2), BridgeState.NOTHING);
        run(one, List.of("link add uplink type veth peer uplink netns " + two));
        connect(one, 1, 2, sameLink);
        connect(two, 2, 1, sameLink);
        String first = pod(one, "first", plugins(ranges(1), 1450));
        String second = pod(two, "second", plugins(ranges(2), 1450));

        for (String number : List.of("10.244.%d.2", "fd00:10:244:%d::2")) {
            assertThat(answers(first, number.formatted(2))).as(number).isTrue();
            assertThat(answers(second, number.formatted(1))).as(number).isTrue();
            assertThat(answers(one, number.formatted(2))).as(number).isTrue();
        }

        run(one, NodeRoutes.changes(routes(one), new TreeMap<>(), List.of()));
        assertThat(answers(first, "10.244.2.2")).isFalse();
        assertThat(answers(first, "fd00:10:244:2::2")).isFalse();
    }

    /** Of both families, as a node of this number has them. */
    private static List<IpRange> ranges(int number) {
        return List.of(IpRange.parse("10.244." + number + ".0/24"), IpRange.parse("fd00:10:244:" + number + "::/64"));
    }

    private static void connect(String node, int number, int other, boolean sameLink) throws IOException {
        run(
                node,
                List.of(
                        "address add 192.168.7." + number + "/24 dev uplink",
                        "address add fd00:7::" + number + "/64 dev uplink nodad",
                        "link set uplink up"));
        SortedMap<IpPrefix, PeerRoute> wanted = new TreeMap<>();
        for (IpRange pods : ranges(other)) {
            boolean plainIpv6 = sameLink && pods.family() == Family.IPV6;
            String at = (plainIpv6 ? "fd00:7::" : "192.168.7.") + other;
            wanted.put(pods.toPrefix(), new PeerRoute(pods.toPrefix(), IpAddress.parse(at), sameLink));
        }
        run(node, NodeRoutes.device(new UplinkInterface(1500, List.of())));
        run(node, NodeRoutes.changes(routes(node), wanted, ranges(number)));
        assertThat(routes(node)).as("what the kernel lists").isEqualTo(wanted);
    }

    private static SortedMap<IpPrefix, PeerRoute> routes(String node) throws IOException {
        SortedMap<IpPrefix, PeerRoute> routes = new TreeMap<>();
        for (String family : List.of("-4", "-6")) {
            routes.putAll(PeerRoute.read(inside(node, "ip", family, "route", "show", "proto", PeerRoute.PROTOCOL)));
        }
        return routes;
    }

    private String namespace(String name) throws IOException {
        String namespace = prefix + namespaces.size() + "-" + name;
        HostCommand.run("ip", "netns", "add", namespace);
        namespaces.add(namespace);
        return namespace;
    }

    private String node(List<IpRange> ranges, BridgeState present) throws IOException {
        String node = namespace("node");
        run(node, List.of("link set lo up"));
        upgrade(node, ranges, present);
        return node;
    }

    private static void upgrade(String node, List<IpRange> ranges, BridgeState present) throws IOException {
        run(node, BRIDGE.commands(ranges, present));
        for (var option : BRIDGE.options(ranges, present).entrySet()) {
            inside(node, "bash", "-c", "echo " + option.getValue() + " > /proc/sys/net/" + option.getKey());
        }
    }

    /** Each with its own part of the configuration, as the runtime passes it on. */
    private ArrayNode plugins(List<IpRange> ranges, int mtu) {
        ObjectNode list =
                CniConfiguration.conflist(ranges, folder.resolve(ranges.get(0).address(0)), mtu);
        list.path("plugins")
                .forEach(plugin ->
                        ((ObjectNode) plugin).put("cniVersion", "0.4.0").put("name", "nakhoda"));
        return (ArrayNode) list.path("plugins");
    }

    private String pod(String node, String name, ArrayNode plugins) throws IOException {
        String pod = namespace(name);
        String result = "";
        for (JsonNode plugin : plugins) {
            ObjectNode configuration = (ObjectNode) plugin.deepCopy();
            if (!result.isEmpty()) {
                configuration.set("prevResult", Json.parse(result));
            }
            result = cni("ADD", node, pod, configuration);
        }
        return pod;
    }

    private static String cni(String command, String node, String pod, ObjectNode plugin) throws IOException {
        return HostCommand.runWithInput(
                plugin.toString(),
                "ip",
                "netns",
                "exec",
                node,
                "env",
                "CNI_COMMAND=" + command,
                "CNI_CONTAINERID=" + pod,
                "CNI_NETNS=/run/netns/" + pod,
                "CNI_IFNAME=eth0",
                "CNI_PATH=" + PLUGINS,
                PLUGINS.resolve(plugin.path("type").asString()).toString());
    }

    /** Nobody listens there, so that a refusal is the answer. */
    private static boolean answers(String from, String address) throws IOException {
        return inside(from, "bash", "-c", "(echo > /dev/tcp/" + address + "/80) 2>&1 || true")
                .contains("refused");
    }

    private static void run(String namespace, List<String> commands) throws IOException {
        HostCommand.runWithInput(String.join("\n", commands) + "\n", "ip", "-n", namespace, "-batch", "-");
    }

    private static String inside(String namespace, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
        all.addAll(List.of(command));
        return HostCommand.run(all.toArray(String[]::new));
    }
}
