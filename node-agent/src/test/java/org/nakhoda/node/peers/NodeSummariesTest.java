package org.nakhoda.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.client.informer.InformerEvent;

class NodeSummariesTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String NODE = """
            metadata: {name: one, uid: first, resourceVersion: "100", labels: {topology.kubernetes.io/zone: east, rack: r1}}
            spec: {podCIDRs: [10.244.1.0/24]}
            status:
              addresses: [{type: InternalIP, address: 192.0.2.1}]
              conditions:
              - {type: Ready, status: "True", lastHeartbeatTime: "2026-01-01T00:00:00Z"}
              - {type: NetworkUnavailable, status: "False"}
              images: [{names: [busybox]}]
            """;

    private final NodeSummaries nodes = new NodeSummaries();
    private final List<InformerEvent<Node>> changes = new ArrayList<>();

    @BeforeEach
    void addNode() {
        update(NODE);
        nodes.onChange(changes::add);
    }

    private void update(String yaml) {
        nodes.update(new InformerEvent<>(Optional.empty(), Optional.of(YAML.unmarshal(yaml, Node.class))));
    }

    @Test
    void a_heartbeat_reaches_no_handler() {
        update(NODE.replace("100", "101").replace("T00:00", "T00:05").replace("busybox", "alpine"));

        assertThat(changes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "first, second",
        "east, west",
        "rack, " + NodeSummaries.EXCLUDED_FROM_BALANCERS,
        "resourceVersion, deletionTimestamp",
        "10.244.1.0, 10.244.2.0",
        "192.0.2.1, 192.0.2.2",
        "True, Unknown",
        "False, True"
    })
    void a_change_that_the_network_depends_on_does(String before, String after) {
        update(NODE.replace(before, after));

        assertThat(changes).singleElement().extracting(InformerEvent::after).isEqualTo(nodes.get("one"));
    }

    @Test
    void a_deleted_node_is_removed() {
        nodes.update(new InformerEvent<>(nodes.get("one"), Optional.empty()));

        assertThat(nodes.all()).isEmpty();
        assertThat(changes).singleElement().matches(InformerEvent::isDeletion);
    }
}
