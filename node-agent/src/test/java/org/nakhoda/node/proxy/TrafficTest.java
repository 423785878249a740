package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.Protocol;

/** Real packets by the real rules, between a node, two pods and a client outside. */
class TrafficTest {
    private static final Endpoint ONE = endpoint("10.244.0.2", true);
    private static final Endpoint TWO = endpoint("10.244.0.3", true);
    private static final Endpoint ELSEWHERE = endpoint("10.244.9.9", false);
    private static final String ADDRESS = "10.96.0.50";
    private static final String OUTSIDE = "198.51.100.7";
    private static TestNetwork network;
    private static ProxyRuleset ruleset;
    private static ProxyRuleset ipv6;

    @BeforeAll
    static void build() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        network = new TestNetwork();
        ruleset = new ProxyRuleset(Family.IPV4);
        ruleset.change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.IPV4)));
        network.load(ruleset.anew());
        ipv6 = new ProxyRuleset(Family.IPV6);
        ipv6.change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.IPV6)));
        network.load(ipv6.anew());
    }

    @AfterAll
    static void remove() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void pods_are_seen_by_their_own_addresses_and_reach_themselves() throws IOException {
        serve(port("tcp", false, Optional.empty(), ONE), port("udp", false, Optional.empty(), ONE));

        assertThat(network.ask(TestNetwork.TWO, "tcp", ADDRESS, 80)).isEqualTo("one sees 10.244.0.3");
        assertThat(network.ask(TestNetwork.TWO, "udp", ADDRESS, 80)).isEqualTo("one sees 10.244.0.3");
        assertThat(network.ask(TestNetwork.ONE, "tcp", ADDRESS, 80)).isEqualTo("one sees 10.244.0.1");
        assertThat(network.ask(TestNetwork.NODE, "tcp", ADDRESS, 80)).startsWith("one sees ");
    }

    @Test
    void who_comes_from_outside_is_seen_by_policy_local_alone() throws IOException {
        serve(port("tcp", false, Optional.empty(), ONE));
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080)).isEqualTo("one sees 10.244.0.1");
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", OUTSIDE, 80)).isEqualTo("one sees 10.244.0.1");

        serve(port("tcp", true, Optional.empty(), ONE));
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080)).isEqualTo("one sees 192.0.2.1");
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", OUTSIDE, 80)).isEqualTo("one sees 192.0.2.1");
        assertThat(network.ask(TestNetwork.TWO, "tcp", OUTSIDE, 80)).isEqualTo("one sees 10.244.0.3");
    }

    @Test
    void node_ports_are_open_in_the_networks_alone_that_a_setting_names() throws IOException {
        serve(port("tcp", false, Optional.empty(), ONE));
        change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.ipv4(true, "10.244.0.0/24", "10.0.0.0/8"))));
        try {
            assertThat(network.ask(TestNetwork.TWO, "tcp", "10.244.0.1", 30080)).startsWith("one sees ");
            assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080))
                    .isEqualTo("refused");
        } finally {
            change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.IPV4)));
        }
    }

    @Test
    void where_nobody_answers_clients_are_refused_at_once_and_where_others_do_balancers_go_on() throws IOException {
        serve(port("tcp", true, Optional.empty()));
        assertThat(network.ask(TestNetwork.TWO, "tcp", ADDRESS, 80)).isEqualTo("refused");
        assertThat(network.ask(TestNetwork.NODE, "tcp", ADDRESS, 80)).isEqualTo("refused");
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080)).isEqualTo("refused");
        assertThat(network.ask(TestNetwork.TWO, "tcp", ADDRESS, 81)).isEqualTo("refused");
        assertThat(network.ask(TestNetwork.TWO, "tcp", "10.96.0.99", 80)).isEqualTo("nothing");

        serve(port("tcp", true, Optional.empty(), ELSEWHERE));
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080)).isEqualTo("nothing");
    }

    @Test
    void a_client_stays_with_its_endpoint_until_that_is_gone() throws IOException {
        Optional<Duration> affinity = Optional.of(Duration.ofHours(3));
        serve(port("tcp", false, affinity, ONE, TWO));
        Set<String> answers = new HashSet<>();
        for (int i = 0; i < 15; i++) {
            answers.add(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080));
        }
        assertThat(answers).hasSize(1);

        Endpoint other = answers.iterator().next().startsWith("one") ? TWO : ONE;
        serve(port("tcp", false, affinity, other));
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080))
                .isNotIn(answers)
                .contains(" sees ");
    }

    @Test
    void only_the_sources_that_a_service_names_reach_its_balancers_address() throws IOException {
        serve(restricted("203.0.113.0/24"));
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", OUTSIDE, 80)).isEqualTo("nothing");
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080)).startsWith("one sees ");

        serve(restricted("192.0.2.0/24"));
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", OUTSIDE, 80)).startsWith("one sees ");
    }

    @Test
    void a_host_port_leads_to_its_pod_by_protocol_and_address() throws IOException {
        change(Map.of(
                "pod a",
                HostPorts.rules(
                        "ns/a",
                        List.of(new HostPorts.HostPort(
                                Optional.empty(), 8081, Protocol.TCP, IpAddress.parse("10.244.0.2"), 8080)),
                        ProxyNodeFixtures.IPV4),
                "pod b",
                HostPorts.rules(
                        "ns/b",
                        List.of(new HostPorts.HostPort(
                                Optional.empty(), 8081, Protocol.UDP, IpAddress.parse("10.244.0.3"), 8080)),
                        ProxyNodeFixtures.IPV4),
                "pod c",
                HostPorts.rules(
                        "ns/c",
                        List.of(new HostPorts.HostPort(
                                Optional.of(IpAddress.parse("192.0.2.10")),
                                8082,
                                Protocol.TCP,
                                IpAddress.parse("10.244.0.3"),
                                8080)),
                        ProxyNodeFixtures.IPV4)));

        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 8081)).isEqualTo("one sees 192.0.2.1");
        assertThat(network.ask(TestNetwork.CLIENT, "udp", "192.0.2.10", 8081)).isEqualTo("two sees 192.0.2.1");
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 8082)).isEqualTo("two sees 192.0.2.1");
        assertThat(network.ask(TestNetwork.TWO, "tcp", "10.244.0.1", 8082)).isEqualTo("refused");
        assertThat(network.ask(TestNetwork.ONE, "tcp", "192.0.2.10", 8081)).isEqualTo("one sees 10.244.0.1");
    }

    @Test
    void a_host_port_takes_no_traffic_of_services_cluster_dns_or_other_hosts() throws IOException {
        serve(port("tcp", false, Optional.empty(), ONE));
        network.in(TestNetwork.NODE, "ip", "address", "replace", "10.96.0.10/32", "dev", "lo");
        List<HostPorts.HostPort> ports = new ArrayList<>();
        Stream.of(80, 53, 30080)
                .forEach(port ->
                        ports.add(new HostPorts.HostPort(Optional.empty(), port, Protocol.TCP, TWO.address(), 8080)));
        Stream.of("10.96.0.10", "192.0.2.1")
                .forEach(address -> ports.add(new HostPorts.HostPort(
                        Optional.of(IpAddress.parse(address)), 53, Protocol.TCP, TWO.address(), 8080)));
        change(Map.of("pod thief", HostPorts.rules("ns/thief", ports, ProxyNodeFixtures.IPV4)));
        try {
            assertThat(network.ask(TestNetwork.ONE, "tcp", "192.0.2.10", 53)).startsWith("two sees ");
            assertThat(network.ask(TestNetwork.CLIENT, "tcp", "192.0.2.10", 30080))
                    .startsWith("one sees ");
            assertThat(network.ask(TestNetwork.CLIENT, "tcp", OUTSIDE, 80)).startsWith("one sees ");
            assertThat(network.ask(TestNetwork.ONE, "tcp", "10.96.0.10", 53)).isEqualTo("nothing");
            assertThat(network.ask(TestNetwork.ONE, "tcp", "192.0.2.1", 53)).isEqualTo("refused");
        } finally {
            change(Map.of("pod thief", NftRulesOfOwner.NONE));
        }
    }

    @Test
    @Tag("long")
    void a_dns_query_is_not_refused_while_no_server_listens() throws IOException {
        network.in(TestNetwork.NODE, "ip", "address", "replace", "10.96.0.10/32", "dev", "lo");

        assertThat(network.ask(TestNetwork.ONE, "udp", "10.96.0.10", 53)).isEqualTo("nothing");
        assertThat(network.ask(TestNetwork.ONE, "udp", "10.96.0.10", 54)).isEqualTo("refused");
    }

    @Test
    void neighbours_do_not_reach_the_nodes_loopback_addresses() throws IOException {
        network.in(TestNetwork.NODE, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/conf/client/route_localnet");
        network.in(
                TestNetwork.CLIENT,
                "sh",
                "-c",
                "echo 1 > /proc/sys/net/ipv4/conf/eth0/route_localnet; ip route add 127.0.0.5/32 via 192.0.2.10 table local");
        network.load("""
                add table ip seen
                add chain ip seen early { type filter hook prerouting priority -400; }
                add chain ip seen late { type filter hook input priority 100; }
                add rule ip seen early ip daddr 127.0.0.5 counter
                add rule ip seen late ip daddr 127.0.0.5 counter
                """);

        network.in(TestNetwork.CLIENT, "bash", "-c", "echo > /dev/udp/127.0.0.5/9");

        while (network.in(TestNetwork.NODE, "nft", "list chain ip seen early").contains("packets 0")) {
            Thread.onSpinWait();
        }
        assertThat(network.in(TestNetwork.NODE, "nft", "list chain ip seen late"))
                .contains("packets 0");
    }

    @Test
    void pods_go_out_by_the_nodes_address_unless_another_network_sees_to_that() throws IOException {
        assertThat(answeredTo(7)).isEqualTo("192.0.2.10");
        change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.ipv4(false))));
        try {
            assertThat(answeredTo(9)).isEqualTo("10.244.0.2");
        } finally {
            change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.IPV4)));
        }
    }

    /** Whom the client outside takes for the sender of what a pod sends to one of its ports. */
    private static String answeredTo(int port) throws IOException {
        network.ask(TestNetwork.ONE, "udp", "192.0.2.1", port);
        String flow =
                network.in(TestNetwork.NODE, "conntrack", "-L", "-p", "udp", "--orig-port-dst", Integer.toString(port));
        Matcher answer = Pattern.compile("src=192\\.0\\.2\\.1 dst=(\\S+)").matcher(flow);
        assertThat(answer.find()).as(flow).isTrue();
        return answer.group(1);
    }

    @Test
    void what_the_kernel_remembers_of_udp_is_stale_when_its_endpoint_serves_no_more() throws IOException {
        serve(port("udp", false, Optional.empty(), ONE));
        network.ask(TestNetwork.TWO, "udp", ADDRESS, 80);
        List<ConntrackRoute> routes = routes();
        ConntrackRoute route = new ConntrackRoute(IpAddress.parse(ADDRESS), 80, ONE.address(), 8080);

        assertThat(routes).contains(route);
        assertThat(routes.stream()
                        .filter(UdpConntrackEntries.stale(List.of(new UdpConntrackEntries.Frontend(
                                Optional.of(route.address()),
                                80,
                                Set.of(new UdpConntrackEntries.Backend(IpAddress.parse("10.244.0.2"), 8080)))))))
                .isEmpty();
        assertThat(routes.stream()
                        .filter(UdpConntrackEntries.stale(List.of(new UdpConntrackEntries.Frontend(
                                Optional.of(route.address()),
                                80,
                                Set.of(new UdpConntrackEntries.Backend(IpAddress.parse("10.244.0.3"), 8080)))))))
                .containsExactly(route);
        assertThat(routes.stream()
                        .filter(UdpConntrackEntries.stale(
                                List.of(new UdpConntrackEntries.Frontend(Optional.of(route.address()), 80, Set.of())))))
                .isEmpty();

        network.in(TestNetwork.NODE, route.deletion(Family.IPV4, Protocol.UDP).toArray(String[]::new));
        assertThat(routes()).doesNotContain(route);
    }

    @Test
    void services_are_served_by_ipv6_as_by_ipv4() throws IOException {
        String address = "fd00:96::50";
        Endpoint one = endpoint("fd00:244::2", true);
        network.load(ipv6.change(new HashMap<>(Map.of(
                "service",
                ServiceRules.of(
                        List.of(new ServicePort(
                                "shop/web:http",
                                Protocol.TCP,
                                80,
                                IpAddress.parse(address),
                                new ServicePort.ExternalAccess(List.of(), List.of(), Optional.empty(), 30080, false),
                                Optional.empty(),
                                false,
                                List.of(one))),
                        ProxyNodeFixtures.IPV6),
                "pod a",
                HostPorts.rules(
                        "ns/a",
                        List.of(new HostPorts.HostPort(
                                Optional.empty(), 8081, Protocol.TCP, IpAddress.parse("fd00:244::3"), 8080)),
                        ProxyNodeFixtures.IPV6)))));

        assertThat(network.ask(TestNetwork.TWO, "tcp", address, 80)).isEqualTo("one sees fd00:244:0:0:0:0:0:3");
        assertThat(network.ask(TestNetwork.ONE, "tcp", address, 80)).isEqualTo("one sees fd00:244:0:0:0:0:0:1");
        assertThat(network.ask(TestNetwork.NODE, "tcp", address, 80)).startsWith("one sees ");
        assertThat(network.ask(TestNetwork.TWO, "tcp", address, 81)).isEqualTo("refused");
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "fd00:2::10", 30080))
                .isEqualTo("one sees fd00:244:0:0:0:0:0:1");
        assertThat(network.ask(TestNetwork.CLIENT, "tcp", "fd00:2::10", 8081)).isEqualTo("two sees fd00:2:0:0:0:0:0:1");
    }

    @Test
    void who_is_outside_sees_the_node_for_its_pods_whatever_the_family() throws IOException {
        network.in(
                TestNetwork.CLIENT,
                "nft",
                "add table inet seen; add chain inet seen i { type filter hook input priority 0; };"
                        + " add rule inet seen i ip saddr 192.0.2.10 tcp dport 9 counter;"
                        + " add rule inet seen i ip6 saddr fd00:2::10 tcp dport 9 counter");

        assertThat(network.ask(TestNetwork.ONE, "tcp", "192.0.2.1", 9)).isEqualTo("refused");
        assertThat(network.ask(TestNetwork.ONE, "tcp", "fd00:2::1", 9)).isEqualTo("refused");
        assertThat(network.in(TestNetwork.CLIENT, "nft", "list table inet seen"))
                .doesNotContain("counter packets 0");
    }

    private static List<ConntrackRoute> routes() throws IOException {
        return network.in(TestNetwork.NODE, "conntrack", "-L", "-p", "udp")
                .lines()
                .flatMap(line -> ConntrackRoute.of(line).stream())
                .toList();
    }

    private static void serve(ServicePort... ports) throws IOException {
        change(Map.of("service", ServiceRules.of(List.of(ports), ProxyNodeFixtures.IPV4)));
    }

    private static void change(Map<String, NftRulesOfOwner> changes) throws IOException {
        network.load(ruleset.change(new HashMap<>(changes)));
    }

    private static ServicePort port(
            String protocol, boolean local, Optional<Duration> affinity, Endpoint... endpoints) {
        return new ServicePort(
                "shop/web:http",
                Protocol.valueOf(protocol.toUpperCase(Locale.ROOT)),
                80,
                IpAddress.parse(ADDRESS),
                new ServicePort.ExternalAccess(
                        List.of(IpAddress.parse(OUTSIDE)), List.of(), Optional.empty(), 30080, local),
                affinity,
                false,
                List.of(endpoints));
    }

    private static ServicePort restricted(String range) {
        return new ServicePort(
                "shop/web:http",
                Protocol.TCP,
                80,
                IpAddress.parse(ADDRESS),
                new ServicePort.ExternalAccess(
                        List.of(),
                        List.of(IpAddress.parse(OUTSIDE)),
                        Optional.of(List.of(IpPrefix.parse(range))),
                        30080,
                        false),
                Optional.empty(),
                false,
                List.of(ONE));
    }

    private static Endpoint endpoint(String address, boolean local) {
        return new Endpoint(IpAddress.parse(address), 8080, local, true, false, Set.of(), Set.of());
    }
}
