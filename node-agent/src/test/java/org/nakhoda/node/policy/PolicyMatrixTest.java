package org.nakhoda.node.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.node.firewall.Protocol;
import org.nakhoda.node.policy.NetworkPod.Port;
import org.nakhoda.node.policy.PolicyRuleset.Cluster;

/**
 * Who reaches whom under which policies: the cases of Kubernetes' own tests of NetworkPolicy, with pods a, b and c in the
 * namespaces x, y and z, all of which call each other through a kernel that has the rules.
 */
class PolicyMatrixTest {
    private static final String HERE = "here";
    static final List<IpPrefix> POD_NETWORKS =
            List.of(IpPrefix.parse("10.244.0.0/16"), IpPrefix.parse("fd00:244::/56"));
    static final List<IpAddress> DNS = List.of(IpAddress.parse("10.96.0.10"), IpAddress.parse("fd00:96::a"));
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Map<String, NetworkPod> PODS = pods();

    private static final String A = "podSelector: {matchLabels: {pod: a}}";
    private static final String B = "podSelector: {matchLabels: {pod: b}}";
    private static final String B_OR_C = "podSelector: {matchExpressions: [{key: pod, operator: In, values: [b, c]}]}";
    private static final String IN_X = "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: x}}";
    private static final String IN_Y = "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: y}}";
    private static final String NOT_IN_X =
            "namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [x]}]}";
    private static final String ADDRESSES_OF_YB =
            "{ipBlock: {cidr: 10.244.0.22/32}}, {ipBlock: {cidr: 'fd00:244::22/128'}}";

    /** The pods of y have 10.244.0.21 to 23. */
    private static final String ALL_BUT_Y =
            "{ipBlock: {cidr: 0.0.0.0/0, except: [10.244.0.20/30]}}, {ipBlock: {cidr: '::/0', except: ['fd00:244::20/126']}}";

    private static PodNetwork network;

    /** Whether one pod is to reach another. */
    private interface Reach extends BiPredicate<String, String> {}

    private static final Reach ALL = (from, to) -> true;

    @BeforeAll
    static void linkPods() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        Map<String, List<String>> addresses = new TreeMap<>();
        PODS.forEach((name, pod) -> addresses.put(
                name, pod.addresses().stream().map(IpAddress::toString).toList()));
        network = new PodNetwork(addresses);
    }

    @AfterAll
    static void removePods() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    static Stream<Arguments> cases() {
        String denyIngress = "policyTypes: [Ingress]";
        return Stream.of(
                Arguments.of("no policy", ALL, ALL, List.of()),
                same("default deny of ingress", (from, to) -> !in("x", to), policy("x", denyIngress)),
                same(
                        "default deny of all",
                        (from, to) -> !in("x", to) && !in("x", from),
                        policy("x", "policyTypes: [Ingress, Egress]")),
                same(
                        "pods of the server's own namespace",
                        (from, to) -> !to.equals("x/a") || from.equals("x/b"),
                        policy("x", "{" + A + ", ingress: [{from: [{" + B + "}]}]}")),
                same(
                        "one pod opened in a closed namespace",
                        (from, to) -> !in("x", to) || to.equals("x/a"),
                        policy("x", denyIngress),
                        policy("x", "{" + A + ", ingress: [{from: [{podSelector: {}, namespaceSelector: {}}]}]}")),
                same("all namespaces", ALL, policy("x", "{" + A + ", ingress: [{from: [{namespaceSelector: {}}]}]}")),
                same(
                        "another namespace only",
                        (from, to) -> !to.equals("x/a") || in("y", from),
                        policy("x", "{" + A + ", ingress: [{from: [{" + IN_Y + "}]}]}")),
                same(
                        "expressions for pods or for namespaces",
                        (from, to) -> !to.equals("x/a") || !in("x", from) || from.equals("x/b"),
                        policy("x", "{" + A + ", ingress: [{from: [{" + NOT_IN_X + "}, {" + B + "}]}]}")),
                same(
                        "expressions for pods and namespaces",
                        (from, to) -> !to.equals("x/a") || !in("x", from) && !from.endsWith("/a"),
                        policy("x", "{" + A + ", ingress: [{from: [{" + NOT_IN_X + ", " + B_OR_C + "}]}]}")),
                same(
                        "an empty selector of pods means the own namespace",
                        (from, to) -> !in("x", to) || in("x", from),
                        policy("x", "{ingress: [{from: [{podSelector: {}}]}]}")),
                Arguments.of(
                        "one port for one namespace",
                        reach((from, to) -> !to.equals("x/a")),
                        reach((from, to) -> !to.equals("x/a") || in("y", from)),
                        List.of(policy("x", "{" + A + ", ingress: [{ports: [{port: 81}], from: [{" + IN_Y + "}]}]}"))),
                same(
                        "stacked policies add up",
                        (from, to) -> !to.equals("x/a") || in("y", from),
                        policy("x", "{" + A + ", ingress: [{ports: [{port: 81}], from: [{" + IN_Y + "}]}]}"),
                        policy("x", "{" + A + ", ingress: [{ports: [{port: 80}], from: [{" + IN_Y + "}]}]}")),
                same("allow all beside deny all", ALL, policy("x", denyIngress), policy("x", "{ingress: [{}]}")),
                Arguments.of(
                        "a named port of the server",
                        reach((from, to) -> !in("x", to)),
                        ALL,
                        List.of(policy("x", "{ingress: [{ports: [{port: serve-81-tcp}]}]}"))),
                Arguments.of(
                        "a named port of whom a client calls",
                        ALL,
                        reach((from, to) -> !in("x", from)),
                        List.of(policy("x", "{policyTypes: [Egress], egress: [{ports: [{port: serve-80-tcp}]}]}"))),
                Arguments.of(
                        "a range of ports",
                        reach((from, to) -> !in("x", to)),
                        ALL,
                        List.of(policy("x", "{ingress: [{ports: [{port: 81, endPort: 90}]}]}"))),
                same(
                        "egress to chosen pods",
                        (from, to) -> !from.equals("x/a") || to.equals("y/a"),
                        policy("x", "{" + A + ", policyTypes: [Egress], egress: [{to: [{" + A + ", " + IN_Y + "}]}]}")),
                same(
                        "a client that may not call, though the server lets it in",
                        (from, to) -> !from.equals("x/a") && (!to.equals("y/b") || in("x", from)),
                        policy("x", "{" + A + ", policyTypes: [Egress]}"),
                        policy("y", "{" + B + ", ingress: [{from: [{" + IN_X + "}]}]}")),
                same(
                        "a server that lets nobody in, though the client may call it",
                        (from, to) -> !to.equals("y/b") && (!from.equals("x/a") || in("y", to)),
                        policy("x", "{" + A + ", policyTypes: [Egress], egress: [{to: [{" + IN_Y + "}]}]}"),
                        policy("y", "{" + B + "}")),
                same(
                        "egress rules isolate without a type, ingress with them",
                        (from, to) ->
                                !from.equals("x/a") && !to.equals("x/a") || from.equals("x/a") && to.equals("x/b"),
                        policy("x", "{" + A + ", egress: [{to: [{" + B + "}]}]}")),
                same(
                        "a range of addresses",
                        (from, to) -> !from.equals("x/a") || to.equals("y/b"),
                        policy("x", "{" + A + ", policyTypes: [Egress], egress: [{to: [" + ADDRESSES_OF_YB + "]}]}")),
                same(
                        "a range of addresses without a part of it",
                        (from, to) -> !from.equals("x/a") || !in("y", to),
                        policy("x", "{" + A + ", policyTypes: [Egress], egress: [{to: [" + ALL_BUT_Y + "]}]}")),
                same(
                        "an exception that another range allows again",
                        (from, to) -> !from.equals("x/a") || !in("y", to) || to.equals("y/b"),
                        policy("x", "{" + A + ", policyTypes: [Egress], egress: [{to: [" + ALL_BUT_Y + "]}]}"),
                        policy("x", "{" + A + ", policyTypes: [Egress], egress: [{to: [" + ADDRESSES_OF_YB + "]}]}")),
                same(
                        "a port of SCTP is none of TCP",
                        (from, to) -> !to.equals("x/a"),
                        policy(
                                "x",
                                "{" + A
                                        + ", ingress: [{ports: [{port: 80, protocol: SCTP}, {port: 81, protocol: SCTP}]}]}")),
                same("every port of a protocol", ALL, policy("x", "{ingress: [{ports: [{protocol: TCP}]}]}")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void pods_reach_whom_their_policies_let_them(
            String name, Reach at80, Reach at81, Collection<NetworkPolicy> policies) throws IOException {
        network.apply(PolicyRuleset.of(HERE, cluster(policies, PODS.values())).table());

        Set<String> expected = new TreeSet<>(pairs(80, at80));
        expected.addAll(pairs(81, at81));
        assertThat(network.reached(NftFamily.IPV4, "tcp", 80, 81)).isEqualTo(expected);
        assertThat(network.reached(NftFamily.IPV6, "tcp", 80, 81)).isEqualTo(expected);
    }

    @Test
    void a_policy_for_udp_opens_no_tcp() throws IOException {
        NetworkPolicy policy = policy("x", "{ingress: [{ports: [{port: 80, protocol: UDP}]}]}");
        network.apply(
                PolicyRuleset.of(HERE, cluster(List.of(policy), PODS.values())).table());

        assertThat(network.reached(NftFamily.IPV4, "udp", 80)).isEqualTo(pairs(80, ALL));
        assertThat(network.reached(NftFamily.IPV4, "tcp", 80)).isEqualTo(pairs(80, (from, to) -> !in("x", to)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | false | []
            false | false | [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: other}}}]}]
            false | false | [{to: [{podSelector: {matchLabels: {k8s-app: kube-dns}}}]}]
            true  | true  | [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}]
            true  | false | [{ports: [{port: 53, protocol: UDP}]}]
            true  | true  | [{ports: [{port: dns, protocol: UDP}, {port: dns-tcp}]}]
            true  | true  | [{to: [{ipBlock: {cidr: 10.244.0.0/16}}, {ipBlock: {cidr: "fd00:244::/56"}}]}]
            """)
    void egress_policies_apply_to_cluster_dns_as_to_coredns_pods(boolean udp, boolean tcp, String egress)
            throws IOException {
        apply(policy("x", "{policyTypes: [Egress], egress: " + egress + "}"));

        for (IpAddress dns : DNS) {
            assertThat(network.passes("x/a", "", "udp", dns.toString(), 53))
                    .as("UDP to %s", dns)
                    .isEqualTo(udp);
            assertThat(network.passes("x/a", "", "tcp", dns.toString(), 53))
                    .as("TCP to %s", dns)
                    .isEqualTo(tcp);
        }
    }

    @Test
    void cluster_dns_stays_open_where_the_cluster_exempts_it_and_for_pods_that_are_not_isolated() throws IOException {
        NetworkPolicy closed = policy("x", "policyTypes: [Egress]");
        apply(closed);
        assertThat(network.passes("y/a", "", "udp", "10.96.0.10", 53)).isTrue();

        network.apply(PolicyRuleset.of(
                        HERE,
                        new Cluster(
                                List.of(closed), PODS.values(), Map.of(), POD_NETWORKS, ClusterDnsAsPolicyPeer.EXEMPT))
                .table());
        assertThat(network.passes("x/a", "", "udp", "10.96.0.10", 53)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            10.244.0.22,     10.244.0.31, 80
            10.244.0.99,     10.96.0.10,  53
            192.0.2.7,       10.244.0.31, 80
            fd00:244::22,    fd00:244::31, 80
            fd00:244:0:9::9, fd00:96::a,  53
            fe80::99,        fd00:96::a,  53
            fe80::99,        fd00:244::31, 80
            """)
    void a_pod_does_not_escape_its_policy_under_another_source_address(String source, String target, int port)
            throws IOException {
        apply(policy("x", "policyTypes: [Egress]"));

        assertThat(network.passes("x/a", source, "udp", target, port)).isFalse();
    }

    @Test
    void a_pod_cannot_have_a_node_unwrap_its_vxlan_packets() throws IOException {
        apply(policy("x", "policyTypes: [Ingress]"));

        for (String node : List.of("169.254.1.1", "10.244.0.1", "192.0.2.11")) {
            assertThat(network.passes("y/a", "", "udp", node, 4791)).as(node).isTrue();
            assertThat(network.passes("y/a", "", "udp", node, 4790)).as(node).isFalse();
        }
        assertThat(network.passes("y/a", "", "udp", "10.244.0.22", 4790))
                .as("another pod")
                .isTrue();
    }

    @Test
    void an_invalid_policy_isolates_its_pods_and_costs_no_other_policy() throws IOException {
        NetworkPolicy invalid = policy("x", "{ingress: [{}, {from: [{ipBlock: {cidr: '10.0.0.0/8 accept'}}]}]}");
        PolicyRuleset.Plan plan = PolicyRuleset.of(
                HERE, cluster(List.of(invalid, policy("x", "{" + A + ", ingress: [{}]}")), PODS.values()));
        network.apply(plan.table());

        assertThat(network.reached(NftFamily.IPV4, "tcp", 80))
                .isEqualTo(pairs(80, (from, to) -> !in("x", to) || to.equals("x/a")));
        assertThat(plan.warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.object()).isSameAs(invalid);
            assertThat(warning.message()).startsWith("ipBlock.cidr is not a network");
        });
    }

    private static void apply(NetworkPolicy policy) throws IOException {
        network.apply(
                PolicyRuleset.of(HERE, cluster(List.of(policy), PODS.values())).table());
    }

    @Test
    void each_node_isolates_its_own_pods_only() {
        NetworkPolicy policy = policy("x", "policyTypes: [Ingress, Egress]");

        assertThat(PolicyRuleset.of("elsewhere", cluster(List.of(policy), PODS.values()))
                        .table()
                        .chains())
                .doesNotContainKeys("ingress", "egress", "egress-dns");
    }

    private static Arguments same(String name, Reach reach, NetworkPolicy... policies) {
        return Arguments.of(name, reach, reach, Arrays.asList(policies));
    }

    private static Reach reach(Reach reach) {
        return reach;
    }

    private static boolean in(String namespace, String pod) {
        return pod.startsWith(namespace + "/");
    }

    private static Set<String> pairs(int port, Reach reach) {
        Set<String> pairs = new TreeSet<>();
        for (String from : PODS.keySet()) {
            for (String to : PODS.keySet()) {
                if (!from.equals(to) && reach.test(from, to)) {
                    pairs.add(from + " -> " + to + ":" + port);
                }
            }
        }
        return pairs;
    }

    private static Map<String, NetworkPod> pods() {
        Map<String, NetworkPod> pods = new TreeMap<>();
        int network = 1;
        for (String namespace : List.of("x", "y", "z")) {
            int host = 1;
            for (String name : List.of("a", "b", "c")) {
                String number = "" + network + host++;
                pods.put(
                        namespace + "/" + name,
                        new NetworkPod(
                                namespace + name,
                                namespace,
                                HERE,
                                Map.of("pod", name),
                                List.of(IpAddress.parse("10.244.0." + number), IpAddress.parse("fd00:244::" + number)),
                                Set.of(
                                        new Port("serve-80-tcp", Protocol.TCP, 80),
                                        new Port("serve-81-tcp", Protocol.TCP, 81))));
            }
            network++;
        }
        return pods;
    }

    static Cluster cluster(Collection<NetworkPolicy> policies, Collection<NetworkPod> pods) {
        Map<String, Map<String, String>> namespaces = new TreeMap<>();
        pods.forEach(pod -> namespaces.put(pod.namespace(), Map.of("kubernetes.io/metadata.name", pod.namespace())));
        namespaces.put("kube-system", Map.of("kubernetes.io/metadata.name", "kube-system"));
        return new Cluster(policies, pods, namespaces, POD_NETWORKS, new ClusterDnsAsPolicyPeer(DNS, POD_NETWORKS));
    }

    /** @param spec as YAML */
    static NetworkPolicy policy(String namespace, String spec) {
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("p" + Integer.toHexString(spec.hashCode()))
                .endMetadata()
                .withSpec(YAML.unmarshal("---\n" + spec, NetworkPolicySpec.class))
                .build();
    }
}
