package org.nakhoda.node.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;

class AddressOwnerElectionTest {
    private static final List<Service> SERVICES = IntStream.range(0, 64)
            .mapToObj(i -> service("Cluster", "198.51.100." + i))
            .toList();

    private final AddressOwnerElection election = new AddressOwnerElection(List.of(IpRange.parse("198.51.100.0/24")));

    @Test
    void each_address_has_one_node_and_keeps_it_when_another_one_goes() {
        Map<String, String> before = winners(List.of(node("a", true), node("b", true), node("c", true)));
        Map<String, String> after = winners(List.of(node("a", true), node("b", true), node("c", false)));

        assertThat(before).hasSize(64);
        assertThat(before.values()).contains("a", "b", "c");
        assertThat(after).hasSize(64);
        before.forEach((address, node) -> {
            if (!node.equals("c")) {
                assertThat(after).containsEntry(address, node);
            }
        });
        assertThat(after.values()).doesNotContain("c");
    }

    @Test
    void with_policy_local_only_a_node_with_an_endpoint_answers_and_without_endpoints_nobody() {
        List<Node> nodes = List.of(node("a", true), node("b", true));
        List<Service> local = List.of(service("Local", "198.51.100.7"));

        assertThat(election.won("b", local, nodes, service -> Set.of("b")))
                .containsExactly(IpAddress.parse("198.51.100.7"));
        assertThat(election.won("a", local, nodes, service -> Set.of("b"))).isEmpty();
        assertThat(election.won("a", local, nodes, service -> Set.of())).isEmpty();
        assertThat(election.won("b", local, nodes, service -> Set.of())).isEmpty();
    }

    @Test
    void addresses_of_others_are_left_alone() {
        assertThat(election.won(
                        "a", List.of(service("Cluster", "192.0.2.1")), List.of(node("a", true)), s -> Set.of("a")))
                .isEmpty();
    }

    private Map<String, String> winners(List<Node> nodes) {
        Map<String, String> winners = new HashMap<>();
        for (String name : List.of("a", "b", "c")) {
            election.won(name, SERVICES, nodes, service -> Set.of("a"))
                    .forEach(address ->
                            assertThat(winners.put(address.toString(), name)).isNull());
        }
        return winners;
    }

    private static Service service(String policy, String address) {
        return new ServiceBuilder()
                .withNewSpec()
                .withType("LoadBalancer")
                .withExternalTrafficPolicy(policy)
                .endSpec()
                .withNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(address)
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build();
    }

    private static Node node(String name, boolean ready) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready ? "True" : "Unknown")
                .endCondition()
                .endStatus()
                .build();
    }
}
