package org.nakhoda.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.node.budget.SmallHeap;
import org.nakhoda.node.event.ObjectWarnings;
import org.nakhoda.node.firewall.HostileText;
import org.nakhoda.node.firewall.NftCommand;
import org.nakhoda.node.firewall.NftTable;
import org.nakhoda.node.firewall.NftTableWriter;
import org.nakhoda.node.firewall.TestNamespace;

/** Whatever policies and other nodes' pods say, the kernel accepts the table, and it stays within its bounds. */
class UntrustedPoliciesTest {
    private static final IpRange PODS = IpRange.parse("10.0.0.0/8");

    @Test
    void nft_accepts_the_rules_of_any_objects_and_no_text_reaches_the_script() throws IOException {
        HostileText text = new HostileText(new Random(20261226));
        try (TestNamespace namespace = new TestNamespace()) {
            NftTable before = NftTable.empty(PolicyRuleset.TABLE);
            namespace.nft().load(before.replacement());
            for (int round = 0; round < 20; round++) {
                List<NetworkPod> pods = IntStream.range(0, 30)
                        .boxed()
                        .flatMap(i -> NetworkPod.of(randomPod(i, text)).stream())
                        .toList();
                List<NetworkPolicy> policies = IntStream.range(0, 30)
                        .mapToObj(i -> randomPolicy(i, text))
                        .toList();
                NftTable table = PolicyRuleset.of("here", PolicyMatrixTest.cluster(policies, pods))
                        .table();
                String script = table.changesFrom(before);

                assertThat(script).as("round %d", round).contains("accept").doesNotContain(HostileText.MARKER);
                namespace.nft().load(script);
                before = table;
            }
        }
    }

    private static Pod randomPod(int number, HostileText text) {
        return new PodBuilder()
                .withNewMetadata()
                .withUid("uid" + number)
                .withNamespace(text.oneOf(List.of("x", "y")))
                .addToLabels("app", text.oneOf(List.of("a", "b")))
                .endMetadata()
                .withNewSpec()
                .withNodeName(text.oneOf(List.of("here", "there")))
                .addNewContainer()
                .withPorts(text.some(
                        3, () -> new ContainerPort(text.port(), null, null, text.spoil("http"), text.protocol())))
                .endContainer()
                .endSpec()
                .withNewStatus()
                .addNewPodIP(text.address())
                .addNewPodIP(text.address())
                .endStatus()
                .build();
    }

    private static NetworkPolicy randomPolicy(int number, HostileText text) {
        Supplier<NetworkPolicyPeer> peer = () -> {
            String cidr = text.prefix();
            return text.oneOf(List.of(
                    block(cidr),
                    new NetworkPolicyPeerBuilder()
                            .withNewIpBlock()
                            .withCidr(text.oneOf(List.of("0.0.0.0/0", "::/0", cidr)))
                            .withExcept(text.some(2, text::prefix))
                            .endIpBlock()
                            .build(),
                    selector(text.spoil(text.oneOf(List.of("a", "b"))))));
        };
        Supplier<NetworkPolicyPort> port = () -> text.oneOf(List.of(
                new NetworkPolicyPort(null, null, text.protocol()),
                new NetworkPolicyPort(null, new IntOrString(text.port()), text.protocol()),
                new NetworkPolicyPort(text.port() + 4, new IntOrString(text.port()), text.protocol()),
                new NetworkPolicyPort(null, new IntOrString(text.spoil("http")), text.protocol())));
        NetworkPolicy policy =
                policy(text.oneOf(List.of("x", "y")), text.spoil("p" + number), text.some(3, peer), text.some(4, port));
        policy.getSpec()
                .setEgress(text.some(1, () -> new NetworkPolicyEgressRule(text.some(3, port), text.some(2, peer))));
        return policy;
    }

    @Test
    void intervals_hold_exactly_what_was_added_and_not_removed() {
        Random random = new Random(7);
        IntervalSet intervals = new IntervalSet();
        BitSet expected = new BitSet();
        for (int step = 0; step < 2_000; step++) {
            IpPrefix prefix = IpPrefix.parse("0.0.0." + random.nextInt(256) + "/" + (26 + random.nextInt(7)));
            int first = prefix.masked().address().toNumber().intValue();
            boolean add = random.nextBoolean();
            expected.set(first, first + (1 << (32 - prefix.length())), add);
            if (add) {
                intervals.add(prefix);
            } else {
                intervals.remove(prefix);
            }

            List<String> ranges = new ArrayList<>();
            for (int from = expected.nextSetBit(0);
                    from >= 0;
                    from = expected.nextSetBit(expected.nextClearBit(from))) {
                int to = expected.nextClearBit(from) - 1;
                ranges.add(from == to ? Integer.toString(from) : from + "-" + to);
            }
            assertThat(intervals.format(Function.identity()))
                    .as("step %d", step)
                    .isEqualTo(ranges);
        }
    }

    @Test
    void rules_do_not_grow_as_peers_times_ports() {
        PolicyRuleset.Plan plan =
                PolicyRuleset.of("here", PolicyMatrixTest.cluster(List.of(wide("team0", 300)), pods(100)));

        assertThat(plan.warnings()).isEmpty();
        assertThat(plan.table()
                        .replacement()
                        .lines()
                        .filter(line -> line.startsWith("add rule")
                                && line.contains(" ingress-policy-")
                                && line.endsWith("accept")))
                .hasSize(1);
    }

    @Test
    void a_policy_beyond_its_namespaces_share_fails_closed_and_costs_only_itself() {
        NetworkPolicy greedy = greedy("team0", "greedy");
        PolicyRuleset.Plan plan = PolicyRuleset.of(
                "here", PolicyMatrixTest.cluster(List.of(greedy, wide("team0", 3), wide("team1", 3)), pods(1_000)));

        assertThat(plan.warnings()).extracting(ObjectWarnings.Warning::object).containsExactly(greedy);
        assertThat(plan.table().chains().keySet())
                .noneMatch(chain -> chain.contains("greedy"))
                .anyMatch(chain -> chain.endsWith("team0-wide"))
                .anyMatch(chain -> chain.endsWith("team1-wide"));
    }

    @Test
    @Tag("long")
    void ten_times_a_large_policy_fits_into_the_default_heap() throws IOException {
        try (TestNamespace namespace = new TestNamespace()) {
            SmallHeap.run(namespace.enter(), Large.class);
        }
    }

    /** 100,000 pods, a policy of 10,000 peers and 10,000 ports, and tenants who take all that is left. Pods then come and go. */
    static final class Large {
        public static void main(String[] arguments) throws IOException {
            NetworkPolicy wide = wide("team0", 10_000);
            NetworkPolicy everybody = policy("team1", "everybody", List.of(selector("none")), List.of());
            List<NetworkPolicy> policies = new ArrayList<>(List.of(wide, everybody));
            for (int i = 0; i < 12; i++) {
                policies.add(policy("team" + (2 + i / 3), "p" + i, List.of(selector("not" + i)), List.of()));
            }
            policies.add(greedy("team9", "greedy"));
            List<NetworkPod> pods = pods(100_000);
            NftTableWriter store = new NftTableWriter(NftCommand.HOST);
            for (int gone = 0; gone < 2; gone++) {
                PolicyRuleset.Plan plan =
                        PolicyRuleset.of("here", PolicyMatrixTest.cluster(policies, pods.subList(gone, pods.size())));
                assertThat(plan.warnings())
                        .extracting(warning -> warning.object().getMetadata().getName())
                        .contains("greedy")
                        .doesNotContain("wide", "everybody");
                store.apply(plan.table());
            }
        }
    }

    /** The first 100 are this node's. */
    private static List<NetworkPod> pods(int count) {
        Map<String, String> labels = Map.of("app", "web");
        return IntStream.range(0, count)
                .mapToObj(i -> new NetworkPod(
                        new java.util.UUID(0, i).toString(),
                        ("team" + i % 50).intern(),
                        i < 100 ? "here" : "there",
                        labels,
                        List.of(IpAddress.parse(PODS.address(1L + i))),
                        Set.of()))
                .toList();
    }

    private static NetworkPolicy wide(String namespace, int size) {
        return policy(
                namespace,
                "wide",
                IntStream.range(0, size)
                        .mapToObj(i -> block(PODS.address(2L * i) + "/32"))
                        .toList(),
                IntStream.range(0, size)
                        .mapToObj(i -> new NetworkPolicyPort(null, new IntOrString(1 + 2 * i), "TCP"))
                        .toList());
    }

    /** Each of its rules needs a set of all pods of its own. */
    private static NetworkPolicy greedy(String namespace, String name) {
        NetworkPolicy policy = policy(namespace, name, List.of(), List.of());
        policy.getSpec()
                .setIngress(IntStream.range(0, 1_000)
                        .mapToObj(i -> new NetworkPolicyIngressRule(List.of(selector("v" + i)), List.of()))
                        .toList());
        return policy;
    }

    private static NetworkPolicyPeer block(String cidr) {
        return new NetworkPolicyPeerBuilder()
                .withNewIpBlock()
                .withCidr(cidr)
                .endIpBlock()
                .build();
    }

    /** The pods of all namespaces, except one app's. */
    private static NetworkPolicyPeer selector(String except) {
        return new NetworkPolicyPeerBuilder()
                .withNewNamespaceSelector()
                .endNamespaceSelector()
                .withNewPodSelector()
                .addNewMatchExpression()
                .withKey("app")
                .withOperator("NotIn")
                .withValues(except)
                .endMatchExpression()
                .endPodSelector()
                .build();
    }

    private static NetworkPolicy policy(
            String namespace, String name, List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> ports) {
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withIngress(new NetworkPolicyIngressRule(peers, ports))
                .endSpec()
                .build();
    }
}
