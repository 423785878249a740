package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.ApplyRequests.DEPLOYMENT;
import static org.nakhoda.apiserver.testing.ApplyRequests.apply;
import static org.nakhoda.apiserver.testing.ApplyRequests.managers;
import static org.nakhoda.apiserver.testing.ApplyRequests.map;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestClient.Answer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Who is noted as the manager of which fields, by every kind of write. */
class ManagedFieldsTest {
    private final TestClient api = SharedApiServer.admin();
    private String maps;
    private String deployments;

    @BeforeEach
    void makeNamespace() {
        String namespace = SharedApiServer.namespace();
        maps = "/api/v1/namespaces/" + namespace + "/configmaps";
        deployments = "/apis/apps/v1/namespaces/" + namespace + "/deployments";
    }

    @Test
    void the_status_is_applied_apart() {
        JsonNode created = apply(deployments + "/d", "one", DEPLOYMENT + "status: {replicas: 7}\n")
                .expect(201);
        JsonNode status = apply(deployments + "/d/status", "watcher", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: d, labels: {not: mine}}
                spec: {replicas: 9}
                status: {replicas: 3, conditions: [{type: Ready, status: 'True'}]}
                """).expect(200);
        Answer again = apply(deployments + "/d", "one", DEPLOYMENT + "status: {replicas: 7}\n");

        assertThat(created.path("status").has("replicas")).isFalse();
        assertThat(status.at("/status/replicas").asInt()).isEqualTo(3);
        assertThat(status.at("/spec/replicas").asInt()).isEqualTo(2);
        assertThat(status.at("/metadata/labels").has("not")).isFalse();
        JsonNode entry = entry(status, "watcher");
        assertThat(entry.path("subresource").asString()).isEqualTo("status");
        assertThat(entry.path("fieldsV1").propertyNames()).containsExactly("f:status");
        assertThat(again.revision())
                .isEqualTo(status.at("/metadata/resourceVersion").asString());
        apply(deployments + "/none/status", "watcher", DEPLOYMENT.replace("name: d,", "name: none,"))
                .refused(404, "NotFound");
    }

    @Test
    void the_scale_is_applied_and_noted_as_what_it_is() {
        apply(deployments + "/d", "one", DEPLOYMENT.replace("  replicas: 2\n", ""))
                .expect(201);

        String scale = """
                apiVersion: autoscaling/v1
                kind: Scale
                metadata: {name: d}
                spec: {replicas: 4}
                """;
        JsonNode answer = apply(deployments + "/d/scale", "hpa", scale).expect(200);
        api.merge(deployments + "/d/scale?fieldManager=person", "{spec: {replicas: 6}}")
                .expect(200);

        assertThat(answer.at("/spec/replicas").asInt()).isEqualTo(4);
        JsonNode object = api.get(deployments + "/d").expect(200);
        assertThat(object.at("/spec/replicas").asInt()).isEqualTo(6);
        JsonNode entry = entry(object, "person");
        assertThat(entry.path("subresource").asString()).isEqualTo("scale");
        assertThat(entry.path("operation").asString()).isEqualTo("Update");
        assertThat(entry.path("fieldsV1").toString()).isEqualTo("{\"f:spec\":{\"f:replicas\":{}}}");
        apply(deployments + "/d/scale", "hpa", scale)
                .refused(
                        409,
                        "Conflict",
                        "conflict with \"person\" with subresource \"scale\" using autoscaling/v1: .spec.replicas");
    }

    @Test
    void updates_and_patches_note_what_they_change_and_creations_all_they_make() {
        Map<String, String> kubectl =
                Map.of("content-type", "application/json", "user-agent", "kubectl/v1.33.0 (linux/amd64)");
        JsonNode created = api.send(
                        "POST", maps, kubectl, Json.bytes(yaml("{metadata: {name: a, labels: {l: m}}, data: {k: v}}")))
                .expect(201);
        JsonNode updated =
                api.merge(maps + "/a?fieldManager=two", "{data: {k: w, o: x}}").expect(200);
        JsonNode removed =
                api.merge(maps + "/a?fieldManager=three", "{data: {o: null}}").expect(200);

        assertThat(entry(created, "kubectl").path("fieldsV1"))
                .isEqualTo(Json.parse(
                        "{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:l\":{}}},\"f:data\":{\".\":{},\"f:k\":{}}}"));
        assertThat(entry(updated, "two").path("fieldsV1").toString()).isEqualTo("{\"f:data\":{\"f:k\":{},\"f:o\":{}}}");
        assertThat(entry(updated, "kubectl").at("/fieldsV1/f:data").toString()).isEqualTo("{}");
        assertThat(entry(removed, "two").at("/fieldsV1/f:data").propertyNames()).containsExactly("f:k");
        assertThat(managers(removed)).doesNotContain("three Update");
    }

    @Test
    void an_update_that_changes_nothing_leaves_the_managers_and_their_times() {
        Answer created = api.post(maps + "?fieldManager=one", "{metadata: {name: a}, data: {k: v}}");

        Answer same = api.merge(maps + "/a?fieldManager=two", "{data: {k: v}}");
        Answer without = api.put(maps + "/a?fieldManager=two", "{metadata: {name: a}, data: {k: v}}");

        assertThat(same.bytes()).isEqualTo(created.bytes());
        assertThat(without.bytes()).isEqualTo(created.bytes());
    }

    @Test
    void a_list_of_one_empty_entry_forgets_the_managers_and_an_empty_list_does_not() {
        api.post(maps + "?fieldManager=one", "{metadata: {name: a}, data: {k: v}}")
                .expect(201);

        JsonNode kept =
                api.merge(maps + "/a", "{metadata: {managedFields: []}}").expect(200);
        JsonNode reset =
                api.merge(maps + "/a", "{metadata: {managedFields: [{}]}}").expect(200);
        JsonNode applied = apply(maps + "/a", "two", map("a", "{k: v, l: w}")).expect(200);

        assertThat(managers(kept)).containsExactly("one Update");
        assertThat(reset.at("/metadata").has("managedFields")).isFalse();
        assertThat(managers(applied)).containsExactly("two Apply", "before-first-apply Update");
    }

    @Test
    void ownership_moves_from_client_side_to_server_side_apply_by_a_patch_of_the_managers() {
        api.post(maps + "?fieldManager=kubectl-client-side-apply", "{metadata: {name: a}, data: {k: v, l: w}}")
                .expect(201);
        ObjectNode live = (ObjectNode) api.get(maps + "/a").expect(200);
        ObjectNode entry = (ObjectNode) live.at("/metadata/managedFields/0");
        String patch = "[{op: replace, path: /metadata/managedFields, value: ["
                + entry.deepCopy().put("manager", "kubectl").put("operation", "Apply") + "]},"
                + "{op: replace, path: /metadata/resourceVersion, value: '"
                + live.at("/metadata/resourceVersion").asString() + "'}]";

        JsonNode moved = api.patch(maps + "/a", patch).expect(200);
        JsonNode applied = apply(maps + "/a", "kubectl", map("a", "{k: x}")).expect(200);

        assertThat(managers(moved)).containsExactly("kubectl Apply");
        assertThat(applied.path("data").toString()).isEqualTo("{\"k\":\"x\"}");
        api.patch(maps + "/a", patch).refused(409, "Conflict");
    }

    @Test
    void kubectl_may_change_what_it_applied_itself_before_and_its_annotation_tells_the_truth() {
        String annotation = "kubectl.kubernetes.io/last-applied-configuration";
        String last =
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"a\"},\"data\":{\"k\":\"v\"}}";
        ObjectNode object = (ObjectNode) yaml("{metadata: {name: a, annotations: {}}, data: {k: v}}");
        ((ObjectNode) object.at("/metadata/annotations")).put(annotation, last);
        api.post(maps + "?fieldManager=kubectl-client-side-apply", object.toString())
                .expect(201);

        apply(maps + "/a", "other", map("a", "{k: x}")).refused(409, "Conflict", ".data.k");
        JsonNode applied = apply(maps + "/a", "kubectl", map("a", "{k: x}")).expect(200);

        assertThat(applied.at("/data/k").asString()).isEqualTo("x");
        assertThat(applied.path("metadata").path("annotations").path(annotation).asString())
                .contains("\"data\":{\"k\":\"x\"}");
    }

    @Test
    void of_many_that_update_the_oldest_are_remembered_as_one() {
        api.post(maps + "?fieldManager=creator", "{metadata: {name: a}, data: {k: v}}")
                .expect(201);

        JsonNode last = null;
        for (int i = 0; i < 12; i++) {
            last = api.merge(maps + "/a?fieldManager=m" + i, "{data: {k" + i + ": v}}")
                    .expect(200);
        }

        assertThat(managers(last)).hasSize(10).contains("ancient-changes Update", "m11 Update");
    }

    @Test
    void what_the_server_added_to_a_new_object_is_not_its_creators() {
        String jobs = deployments.replace("apps/v1", "batch/v1").replace("deployments", "jobs");
        String job = "{metadata: {name: j}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: "
                + "[{name: a, image: a}]}}}}";

        JsonNode created =
                api.post(jobs + "?fieldManager=kubectl-client-side-apply", job).expect(201);

        JsonNode owned = entry(created, "kubectl-client-side-apply").path("fieldsV1");
        assertThat(owned.at("/f:spec").has("f:suspend")).isTrue();
        assertThat(owned.at("/f:spec").has("f:selector")).isFalse();
        assertThat(owned.at("/f:spec/f:template").has("f:metadata")).isFalse();
        assertThat(owned.has("f:status")).isFalse();
    }

    private static JsonNode yaml(String text) {
        return org.nakhoda.api.json.Yaml.parse(text);
    }

    private static JsonNode entry(JsonNode object, String manager) {
        for (JsonNode entry : object.at("/metadata/managedFields")) {
            if (entry.path("manager").asString().equals(manager)) {
                return entry;
            }
        }
        throw new AssertionError("no manager " + manager + " in " + object.at("/metadata/managedFields"));
    }
}
