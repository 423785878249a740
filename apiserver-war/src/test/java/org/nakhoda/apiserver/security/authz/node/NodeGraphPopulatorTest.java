package org.nakhoda.apiserver.security.authz.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.memory.OverrunStore;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.Write;

class NodeGraphPopulatorTest {
    private static final ResourceKey POD = new ResourceKey(NodeGraph.PODS, "shop", "a");
    private static final ResourceKey SECRET = new ResourceKey(NodeGraph.SECRETS, "shop", "s");

    private final OverrunStore store = new OverrunStore();

    @Test
    void a_node_loses_the_secrets_of_a_pod_that_was_replaced_by_an_unbound_one_while_changes_were_missed() {
        try (NodeGraphPopulator relations = new NodeGraphPopulator(store)) {
            create("first", "n1");
            assertThat(relations.related("n1", SECRET)).isTrue();

            store.remove("", "pods", "shop", "a");
            create("second", "");
            store.overrun();

            assertThat(relations.related("n1", SECRET)).isFalse();
        }
    }

    private void create(String uid, String node) {
        byte[] pod = Json.bytes(Yaml.parse(
                "{metadata: {resourceVersion: ''}, spec: {nodeName: '" + node + "', imagePullSecrets: [{name: s}]}}"));
        int revisionAt = "{'metadata':{'resourceVersion':'".length();
        store.commit(new Write.Create(
                        POD, new EncodedDocument(uid, pod, revisionAt, Map.of(), Map.of("spec.nodeName", node))))
                .join();
    }
}
