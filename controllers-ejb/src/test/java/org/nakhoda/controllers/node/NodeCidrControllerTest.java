package org.nakhoda.controllers.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.controllers.LaggingApiServer;
import org.nakhoda.controllers.context.ControllerManagerConfig.NodeCidrs;

class NodeCidrControllerTest {
    private static final IpRange IPV4 = IpRange.parse("10.244.0.0/16");
    private static final IpRange IPV6 = IpRange.parse("fd00:10:244::/56");

    private final LaggingApiServer api = new LaggingApiServer();

    private static Node node(String name, String... cidrs) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withPodCIDR(cidrs.length == 0 ? null : cidrs[0])
                .withPodCIDRs(cidrs)
                .endSpec()
                .build();
    }

    private void start(IpRange... networks) {
        api.start(NodeCidrController.runner(api.context(), new NodeCidrs(List.of(networks), 24, 64)));
        api.catchUp();
    }

    private Map<String, List<String>> ranges() {
        Map<String, List<String>> ranges = new TreeMap<>();
        api.all("/api/v1/nodes").forEach(node -> {
            List<String> its = new ArrayList<>();
            node.path("spec").path("podCIDRs").forEach(cidr -> its.add(cidr.asString()));
            ranges.put(node.path("metadata").path("name").asString(), its);
        });
        return ranges;
    }

    @Test
    void aNodeGetsARangeOfEachFamily() {
        api.put(node("a"));
        start(IPV4, IPV6);

        assertThat(ranges()).containsEntry("a", List.of("10.244.0.0/24", "fd00:10:244::/64"));
        assertThat(api.all("/api/v1/nodes").get(0).path("spec").path("podCIDR").asString())
                .isEqualTo("10.244.0.0/24");
    }

    @Test
    void aNodeFromBeforeTheSecondNetworkKeepsWhatItHasUntilItIsMadeAnew() {
        api.put(node("old", "10.244.0.0/24"));
        api.put(node("new"));
        start(IPV4, IPV6);
        assertThat(ranges())
                .containsEntry("old", List.of("10.244.0.0/24"))
                .containsEntry("new", List.of("10.244.1.0/24", "fd00:10:244::/64"));

        api.remove("/api/v1/nodes/old");
        api.catchUp();
        api.put(node("old"));
        api.catchUp();
        assertThat(ranges()).containsEntry("old", List.of("10.244.0.0/24", "fd00:10:244:1::/64"));
    }

    @Test
    void withoutAnIpv6NetworkThereIsOneRange() {
        api.put(node("a"));
        start(IPV4);

        assertThat(ranges()).containsEntry("a", List.of("10.244.0.0/24"));
    }
}
