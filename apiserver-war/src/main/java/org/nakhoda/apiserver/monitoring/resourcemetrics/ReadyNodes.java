package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;

/** Which nodes are worth asking: those whose agent has lately said that it is well. */
final class ReadyNodes {
    static final GroupResource RESOURCE = GroupResource.core("nodes");

    private ReadyNodes() {}

    static List<String> among(List<StoredObject> nodes) {
        return nodes.stream()
                .filter(node -> isReady(Json.parse(node.json())))
                .map(node -> node.key().name())
                .toList();
    }

    private static boolean isReady(JsonNode node) {
        for (JsonNode condition : node.path("status").path("conditions")) {
            if (condition.path("type").asString("").equals("Ready")) {
                return condition.path("status").asString("").equals("True");
            }
        }
        return false;
    }
}
