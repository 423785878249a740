package org.nakhoda.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.node.event.ObjectWarnings;
import org.nakhoda.node.firewall.HostileText;

class PeerRouteTest {
    private static final UplinkInterface UPLINK =
            new UplinkInterface(1500, List.of(IpRange.parse("192.168.1.0/24"), IpRange.parse("fd00:1::/64")));

    private static final IpRange IPV4 = IpRange.parse("10.244.0.0/24");
    private static final IpRange IPV6 = IpRange.parse("fd00:10:244::/64");
    private static final List<IpRange> CLUSTER =
            List.of(IpRange.parse("10.244.0.0/16"), IpRange.parse("fd00:10:244::/56"));

    private final List<ObjectWarnings.Warning> rejected = new ArrayList<>();

    @Test
    void nodes_on_the_link_are_routers_and_others_are_reached_through_vxlan() {
        SortedMap<IpPrefix, PeerRoute> routes = PeerRoute.toAll(
                List.of(
                        node("me", "10.244.0.0/24", "192.168.1.1"),
                        node("near", "10.244.1.0/24", "192.168.1.2"),
                        node("far", "10.244.2.0/24", "192.168.2.2"),
                        node("new", null, "192.168.1.4")),
                "me",
                List.of(IPV4),
                CLUSTER,
                UPLINK,
                rejected::add);

        assertThat(routes.values())
                .containsExactly(
                        new PeerRoute(IpPrefix.parse("10.244.1.0/24"), IpAddress.parse("192.168.1.2"), true),
                        new PeerRoute(IpPrefix.parse("10.244.2.0/24"), IpAddress.parse("192.168.2.2"), false));
    }

    @Test
    void nodes_that_leave_or_change_their_address_are_followed() {
        SortedMap<IpPrefix, PeerRoute> before = PeerRoute.toAll(
                List.of(node("a", "10.244.1.0/24", "192.168.1.2"), node("b", "10.244.2.0/24", "192.168.1.3")),
                "me",
                List.of(IPV4),
                CLUSTER,
                UPLINK,
                rejected::add);
        SortedMap<IpPrefix, PeerRoute> after = PeerRoute.toAll(
                List.of(node("b", "10.244.2.0/24", "192.168.1.9")),
                "me",
                List.of(IPV4),
                CLUSTER,
                UPLINK,
                rejected::add);

        assertThat(NodeRoutes.changes(before, after, List.of(IPV4)))
                .containsExactly(
                        "route delete 10.244.1.0/24 proto 78", "route replace 10.244.2.0/24 via 192.168.1.9 proto 78");
        assertThat(NodeRoutes.changes(after, new TreeMap<>(after), List.of(IPV4)))
                .isEmpty();
    }

    @Test
    void ipv6_pods_are_reached_by_ipv6_on_the_link_and_through_vxlan_where_nodes_have_ipv4_only() {
        List<Node> nodes = List.of(
                node("near", "10.244.1.0/24,fd00:10:244:1::/64", "192.168.1.2", "fd00:1::2"),
                node("plain", "10.244.2.0/24,fd00:10:244:2::/64", "192.168.1.3"),
                node("old", "10.244.3.0/24", "192.168.1.4", "fd00:1::4"));

        assertThat(PeerRoute.toAll(nodes, "me", List.of(IPV4, IPV6), CLUSTER, UPLINK, rejected::add)
                        .values())
                .containsExactly(
                        new PeerRoute(IpPrefix.parse("10.244.1.0/24"), IpAddress.parse("192.168.1.2"), true),
                        new PeerRoute(IpPrefix.parse("10.244.2.0/24"), IpAddress.parse("192.168.1.3"), true),
                        new PeerRoute(IpPrefix.parse("10.244.3.0/24"), IpAddress.parse("192.168.1.4"), true),
                        new PeerRoute(IpPrefix.parse("fd00:10:244:1::/64"), IpAddress.parse("fd00:1::2"), true),
                        new PeerRoute(IpPrefix.parse("fd00:10:244:2::/64"), IpAddress.parse("192.168.1.3"), false));
        assertThat(PeerRoute.toAll(nodes, "me", List.of(IPV4), CLUSTER, UPLINK, rejected::add))
                .as("a node without IPv6 pods has no use for others'")
                .hasSize(3);
    }

    @Test
    void a_node_attracts_no_traffic_for_other_nodes_pods_or_the_outside() {
        Node old = node("z-old", "10.244.1.0/24", "192.168.1.2");
        old.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
        List<Node> rogues = Stream.of(
                        "0.0.0.0/0",
                        "8.8.8.0/24",
                        "10.96.0.0/16",
                        "10.244.0.0/25",
                        "10.244.1.0/24",
                        "10.244.1.128/25",
                        "10.244.0.0/16")
                .map(range -> node("a-" + range, range, "192.168.1.66"))
                .toList();
        rogues.forEach(rogue -> rogue.getMetadata().setCreationTimestamp("2026-02-01T00:00:00Z"));

        assertThat(PeerRoute.toAll(
                                Stream.concat(rogues.stream(), Stream.of(old)).toList(),
                                "me",
                                List.of(IPV4),
                                CLUSTER,
                                UPLINK,
                                rejected::add)
                        .values())
                .containsExactly(new PeerRoute(IpPrefix.parse("10.244.1.0/24"), IpAddress.parse("192.168.1.2"), true));
        assertThat(rejected).extracting(ObjectWarnings.Warning::object).containsExactlyInAnyOrderElementsOf(rogues);
    }

    @Test
    void no_text_of_any_node_reaches_ip_or_the_cni_configuration() {
        HostileText text = new HostileText(new Random(20261226));
        List<IpRange> own = List.of(IpRange.parse("10.244.9.0/24"), IpRange.parse("fd00:244:0:9::/64"));
        List<IpRange> cluster = List.of(IpRange.parse("10.244.0.0/16"), IpRange.parse("fd00:244::/56"));
        List<String> commands = new ArrayList<>();
        for (int round = 0; round < 200; round++) {
            List<Node> nodes = text.some(10, () -> node("n", null, text.address(), text.address()));
            nodes.forEach(node -> node.getSpec().setPodCIDRs(text.some(2, text::prefix)));
            commands.addAll(NodeRoutes.changes(
                    new TreeMap<>(), PeerRoute.toAll(nodes, "me", own, cluster, UPLINK, rejected::add), own));
            nodes.forEach(node -> assertThat(CniConfiguration.conflist(PodCidrs.of(node), Path.of("/addresses"), 1500)
                            .toString())
                    .doesNotContain(HostileText.MARKER));
        }

        assertThat(commands)
                .isNotEmpty()
                .allMatch(
                        command -> command.matches(
                                "route replace (10\\.244|fd00:244)[0-9a-f.:]+/\\d+ encap ip id 20043 dst [0-9.]+ dev nakhoda-vxlan src [0-9a-f.:]+ proto 78"));
    }

    /** @param pods separated by commas */
    private static Node node(String name, String pods, String... addresses) {
        List<String> ranges = pods == null ? List.of() : List.of(pods.split(","));
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withPodCIDRs(ranges)
                .endSpec()
                .withNewStatus()
                .withAddresses(Stream.of(addresses)
                        .map(address -> new NodeAddress(address, "InternalIP"))
                        .toList())
                .endStatus()
                .build();
    }
}
