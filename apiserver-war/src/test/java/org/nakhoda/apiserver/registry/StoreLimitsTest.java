package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the API answers where the store's limits in bytes are reached. */
class StoreLimitsTest {
    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String maps = "/api/v1/namespaces/" + namespace + "/configmaps";

    @Test
    void a_page_of_a_large_past_list_ends_short_and_is_continued() {
        String then = "";
        for (int i = 0; i < 7; i++) {
            ObjectNode map = Json.object();
            map.putObject("metadata").put("name", "m" + i);
            map.putObject("data").put("k", "x".repeat(900_000));
            then = admin.send("POST", maps, Map.of("content-type", "application/json"), Json.bytes(map))
                    .revision();
        }
        admin.delete(maps + "?fieldSelector=metadata.name!%3Dkube-root-ca.crt").expect(200);
        String asked = maps + "?fieldSelector=metadata.name!%3Dkube-root-ca.crt&limit=500&asOf=" + then;

        JsonNode first = admin.get(asked).expect(200);
        JsonNode rest = admin.get(
                        asked + "&continue=" + first.at("/metadata/continue").asString())
                .expect(200);

        assertThat(first.path("items").size()).isEqualTo(5);
        assertThat(rest.path("items").size()).isEqualTo(2);
        assertThat(rest.at("/metadata/continue").asString("")).isEmpty();
    }
}
