package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;

/** What is accepted can be read wherever it comes up again: in lists, in changes, in deletions. */
class DeeplyNestedObjectsTest {
    private static final TestClient API = SharedApiServer.admin();

    private final String namespace = SharedApiServer.namespace();
    private final String revisions = "/apis/apps/v1/namespaces/" + namespace + "/controllerrevisions";

    private static String nested(int levels) {
        return "{\"a\":".repeat(levels) + "1" + "}".repeat(levels);
    }

    private static String revision(int levels) {
        return "{\"metadata\":{\"name\":\"deep\"},\"revision\":1,\"data\":" + nested(levels) + "}";
    }

    @Test
    void the_deepest_object_that_is_accepted_can_be_listed_changed_and_deleted() {
        int deepest = Json.MAX_DEPTH - 1;
        API.send(
                        "POST",
                        revisions,
                        Map.of("content-type", "application/json"),
                        revision(deepest + 1).getBytes(StandardCharsets.UTF_8))
                .expect(400);
        API.post(revisions, revision(deepest)).expect(201);

        assertThat(API.get(revisions).expect(200).at("/items/0/metadata/name").asString())
                .isEqualTo("deep");
        API.merge(revisions + "/deep", "{metadata: {finalizers: [example.org/held]}}")
                .expect(200);
        API.delete(revisions + "/deep").expect(200);
        API.merge(revisions + "/deep", "{metadata: {finalizers: null}}").expect(200);

        assertThat(API.get(revisions).expect(200).at("/items")).isEmpty();
    }

    @Test
    void fields_that_a_client_says_it_manages_may_be_as_deep_as_anything_else() {
        String maps = "/api/v1/namespaces/" + namespace + "/configmaps";
        String managed =
                "{\"metadata\":{\"name\":\"managed\",\"managedFields\":[{\"manager\":\"me\",\"operation\":\"Update\","
                        + "\"apiVersion\":\"v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":"
                        + nested(190).replace("\"a\"", "\"f:a\"").replace("1}", "{}}") + "}]}}";

        API.post(maps, managed).expect(201);

        API.get(maps).expect(200);
        API.merge(maps + "/managed", "{data: {k: v}}").expect(200);
        API.delete(maps + "/managed").expect(200);
    }
}
