package org.nakhoda.controllers.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.controllers.context.ControllerManagerConfig.LoadBalancerConfig;

class LoadBalancerAddressPlanTest {
    private static final List<Node> NODES = List.of(
            node("a", "True", "InternalIP", "192.0.2.1"),
            node("b", "True", "InternalIP", "192.0.2.2"),
            node("c", "False", "InternalIP", "192.0.2.3"));

    private final LoadBalancerAddressPlan ofNodes =
            new LoadBalancerAddressPlan(new LoadBalancerConfig(List.of(), Set.of(6443)));
    private final LoadBalancerAddressPlan ofPool = new LoadBalancerAddressPlan(new LoadBalancerConfig(
            List.of(IpRange.parse("198.51.100.8/31"), IpRange.parse("2001:db8::10/124")), Set.of()));

    @Test
    void every_ready_node_is_a_way_in() {
        assertThat(plan(ofNodes, service(80), Map.of())).containsExactly("192.0.2.1", "192.0.2.2");
    }

    @Test
    void a_node_with_an_address_for_the_outside_is_reached_there() {
        Node node = new NodeBuilder(NODES.get(0))
                .editStatus()
                .addNewAddress("203.0.113.1", "ExternalIP")
                .endStatus()
                .build();

        assertThat(ofNodes.addresses(service(80), List.of(), Map.of(), List.of(node, NODES.get(1)), Set.of()))
                .containsExactly("203.0.113.1", "192.0.2.2");
    }

    @Test
    void with_policy_local_only_nodes_with_endpoints_count() {
        Service local = new ServiceBuilder(service(80))
                .editSpec()
                .withExternalTrafficPolicy("Local")
                .endSpec()
                .build();

        assertThat(ofNodes.addresses(local, List.of(), Map.of(), NODES, Set.of("b", "c")))
                .containsExactly("192.0.2.2");
    }

    @Test
    void a_port_belongs_to_one_service_at_each_node_and_the_clusters_own_to_none() {
        Map<String, Set<String>> others = Map.of("192.0.2.1", Set.of("TCP 80"), "192.0.2.2", Set.of("UDP 80"));

        assertThat(plan(ofNodes, service(80), others)).containsExactly("192.0.2.2");
        assertThat(plan(ofNodes, service(6443), Map.of())).isEmpty();

        Service vxlan = service(4790);
        vxlan.getSpec().getPorts().get(0).setProtocol("UDP");
        assertThat(plan(ofNodes, vxlan, Map.of())).isEmpty();
    }

    @Test
    void the_port_of_a_workers_agent_is_not_taken() {
        Node worker = new NodeBuilder(NODES.get(0))
                .editStatus()
                .withNewDaemonEndpoints()
                .withNewKubeletEndpoint(11250)
                .endDaemonEndpoints()
                .endStatus()
                .build();

        assertThat(ofNodes.addresses(service(11250), List.of(), Map.of(), List.of(worker, NODES.get(1)), Set.of()))
                .containsExactly("192.0.2.2");
    }

    @Test
    void a_node_with_an_invalid_address_costs_only_itself() {
        List<Node> nodes = List.of(
                node("x", "True", "ExternalIP", "192.0.2.9 }"),
                node("y", "True", "ExternalIP", "0.0.0.0"),
                NODES.get(0));

        assertThat(ofNodes.addresses(service(80), List.of(), Map.of(), nodes, Set.of()))
                .containsExactly("192.0.2.1");
    }

    @Test
    void an_address_of_the_pool_is_one_services_and_stays_with_it() {
        assertThat(plan(ofPool, service(80), Map.of())).containsExactly("198.51.100.8");
        assertThat(plan(ofPool, service(80), Map.of("198.51.100.8", Set.of("TCP 443"))))
                .containsExactly("198.51.100.9");
        assertThat(ofPool.addresses(service(80), List.of("198.51.100.9"), Map.of(), NODES, Set.of()))
                .containsExactly("198.51.100.9");
        assertThat(plan(ofPool, service(80), Map.of("198.51.100.8", Set.of(), "198.51.100.9", Set.of())))
                .isEmpty();
    }

    @Test
    void a_service_may_ask_for_an_address_and_for_both_families() {
        Service asking = new ServiceBuilder(service(80))
                .editSpec()
                .withLoadBalancerIP("198.51.100.9")
                .endSpec()
                .build();
        Service both = new ServiceBuilder(service(80))
                .editSpec()
                .withIpFamilies("IPv6", "IPv4")
                .endSpec()
                .build();

        assertThat(plan(ofPool, asking, Map.of())).containsExactly("198.51.100.9");
        assertThat(plan(ofPool, asking, Map.of("198.51.100.9", Set.of()))).isEmpty();
        assertThat(plan(ofPool, both, Map.of())).containsExactly("2001:db8::10", "198.51.100.8");
    }

    @Test
    void services_of_a_class_are_left_to_its_implementation() {
        Service others = new ServiceBuilder(service(80))
                .editSpec()
                .withLoadBalancerClass("example.com/balancer")
                .endSpec()
                .build();

        assertThat(LoadBalancerAddressPlan.isOurs(service(80))).isTrue();
        assertThat(LoadBalancerAddressPlan.isOurs(others)).isFalse();
    }

    private static List<String> plan(LoadBalancerAddressPlan plan, Service service, Map<String, Set<String>> others) {
        return plan.addresses(service, List.of(), others, NODES, Set.of());
    }

    private static Service service(int port) {
        return new ServiceBuilder()
                .withNewSpec()
                .withType("LoadBalancer")
                .addNewPort()
                .withProtocol("TCP")
                .withPort(port)
                .endPort()
                .endSpec()
                .build();
    }

    private static Node node(String name, String ready, String type, String address) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .addNewAddress(address, type)
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build();
    }
}
