package org.nakhoda.controllers.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.controllers.context.ControllerManagerConfig.LoadBalancerConfig;

class LoadBalancerControllerTest {
    private static final String NODE_ADDRESS = "192.0.2.77";

    private final TestClient api = SharedApiServer.admin();
    private final String namespace = "balanced-" + System.nanoTime();
    private final String services = "/api/v1/namespaces/" + namespace + "/services";

    @Test
    void services_share_a_pool_and_wait_for_each_other() {
        api.post("/api/v1/namespaces", "{metadata: {name: " + namespace + "}}").expect(201);
        LoadBalancerConfig pool = new LoadBalancerConfig(List.of(IpRange.parse("198.51.100.8/31")), Set.of());
        try (TestControllerManager controllers = new TestControllerManager(
                new ControllerManagerConfig(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(pool)))) {
            create("first", "");
            create("second", "");
            TestControllerManager.eventually(
                    "an address for each",
                    () -> !address("first").isEmpty() && !address("second").isEmpty());
            assertThat(List.of(address("first"), address("second")))
                    .containsExactlyInAnyOrder("198.51.100.8", "198.51.100.9");

            create("others", ", loadBalancerClass: example.com/balancer");
            create("third", "");
            String free = address("first");
            api.delete(services + "/first").expect(200);
            TestControllerManager.eventually("the free address for the one that waits", () -> address("third")
                    .equals(free));
            assertThat(address("others")).isEmpty();
        }
    }

    @Test
    void at_a_nodes_address_node_ports_and_host_ports_come_first() {
        api.post("/api/v1/namespaces", "{metadata: {name: " + namespace + "}}").expect(201);
        String node = "/api/v1/nodes/" + namespace;
        String pods = "/api/v1/namespaces/" + namespace + "/pods";
        LoadBalancerConfig atNodes = new LoadBalancerConfig(List.of(), Set.of());
        try (TestControllerManager controllers = new TestControllerManager(new ControllerManagerConfig(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(atNodes)))) {
            api.post(
                            "/api/v1/nodes",
                            "{metadata: {name: " + namespace
                                    + "}, spec: {unschedulable: true}, status: {addresses: [{type: InternalIP, address: "
                                    + NODE_ADDRESS + "}], conditions: [{type: Ready, status: 'True'}]}}")
                    .expect(201);
            int nodePort = api.post(services, "{metadata: {name: holder}, spec: {type: NodePort, ports: [{port: 80}]}}")
                    .expect(201)
                    .at("/spec/ports/0/nodePort")
                    .asInt();
            createAtNode("on-node-port", nodePort);
            createAtNode("on-host-port", 18473);
            awaitAddress("on-host-port", NODE_ADDRESS);
            assertThat(address("on-node-port")).isEmpty();

            TestControllerManager.eventually(
                    "the default account",
                    () -> api.get("/api/v1/namespaces/" + namespace + "/serviceaccounts/default")
                                    .status()
                            == 200);
            api.post(
                            pods,
                            "{metadata: {name: holder}, spec: {nodeName: " + namespace
                                    + ", containers: [{name: c, image: i, ports: [{containerPort: 80, hostPort: 18473}]}]}}")
                    .expect(201);
            awaitAddress("on-host-port", "");

            api.delete(pods + "/holder?gracePeriodSeconds=0").expect(200);
            api.delete(services + "/holder").expect(200);
            awaitAddress("on-host-port", NODE_ADDRESS);
            awaitAddress("on-node-port", NODE_ADDRESS);
        } finally {
            api.delete(services);
            api.delete(node);
        }
    }

    private void createAtNode(String name, int port) {
        api.post(
                        services,
                        "{metadata: {name: " + name
                                + "}, spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, loadBalancerIP: "
                                + NODE_ADDRESS + ", ports: [{port: " + port + "}]}}")
                .expect(201);
    }

    private void awaitAddress(String name, String expected) {
        TestControllerManager.eventually(
                name + " at '" + expected + "'", () -> address(name).equals(expected));
    }

    private void create(String name, String more) {
        api.post(
                        services,
                        "{metadata: {name: " + name + "}, spec: {type: LoadBalancer, ports: [{port: 80}]" + more + "}}")
                .expect(201);
    }

    private String address(String name) {
        return api.get(services + "/" + name)
                .expect(200)
                .at("/status/loadBalancer/ingress/0/ip")
                .asString("");
    }
}
