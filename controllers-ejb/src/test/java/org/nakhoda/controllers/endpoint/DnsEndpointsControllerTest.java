package org.nakhoda.controllers.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.networking.KubeDnsEndpointSlice;
import org.nakhoda.controllers.LaggingApiServer;
import tools.jackson.databind.JsonNode;

class DnsEndpointsControllerTest {
    private final LaggingApiServer api = new LaggingApiServer();

    private static Node node(String name, String address, String version, String ready) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .addNewAddress(address, "InternalIP")
                .withNewNodeInfo()
                .withKubeletVersion(version)
                .endNodeInfo()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build();
    }

    private String endpoints() {
        api.catchUp();
        JsonNode slice = api.all("/apis/discovery.k8s.io/v1/endpointslices").get(0);
        return slice.findValues("addresses") + ":" + slice.at("/ports/0/port");
    }

    @Test
    void ready_agents_are_the_endpoints_only_while_a_stock_kubelet_needs_them() {
        api.put(new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("kube-system")
                .withName("kube-dns")
                .endMetadata()
                .withNewSpec()
                .withClusterIPs("10.96.0.10")
                .endSpec()
                .build());
        api.put(new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("kube-system")
                .withName(KubeDnsEndpointSlice.NAME)
                .endMetadata()
                .withAddressType("IPv4")
                .build());
        api.put(node("agent", "192.0.2.1", "v1.37.0+nakhoda", "True"));
        api.put(node("down", "192.0.2.2", "v1.37.0+nakhoda", "False"));
        api.put(node("loopback", "127.0.0.1", "v1.37.0+nakhoda", "True"));
        api.start(DnsEndpointsController.runner(api.context()));
        assertThat(endpoints()).isEqualTo("[[\"10.96.0.10\"]]:53");

        api.put(node("other", "192.0.2.3", "v1.37.3", "True"));
        assertThat(endpoints()).isEqualTo("[[\"192.0.2.1\"]]:10053");

        api.put(node("other", "192.0.2.3", "v1.37.0+nakhoda", "True"));
        assertThat(endpoints()).isEqualTo("[[\"10.96.0.10\"]]:53");
    }
}
