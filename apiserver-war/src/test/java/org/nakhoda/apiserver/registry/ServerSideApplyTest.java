package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.ApplyRequests.DEPLOYMENT;
import static org.nakhoda.apiserver.testing.ApplyRequests.apply;
import static org.nakhoda.apiserver.testing.ApplyRequests.managers;
import static org.nakhoda.apiserver.testing.ApplyRequests.map;
import static org.nakhoda.apiserver.testing.ApplyRequests.send;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestClient.Answer;
import tools.jackson.databind.JsonNode;

/** How applied configurations are merged, shared and refused. */
class ServerSideApplyTest {
    private final TestClient api = SharedApiServer.admin();
    private String maps;
    private String deployments;
    private String services;

    @BeforeEach
    void makeNamespace() {
        String namespace = SharedApiServer.namespace();
        maps = "/api/v1/namespaces/" + namespace + "/configmaps";
        services = "/api/v1/namespaces/" + namespace + "/services";
        deployments = "/apis/apps/v1/namespaces/" + namespace + "/deployments";
    }

    @Test
    void what_is_not_there_is_created_and_belongs_to_who_applied_it() {
        JsonNode created = apply(maps + "/a", "one", map("a", "{k: v}")).expect(201);

        JsonNode entry = created.at("/metadata/managedFields/0");
        assertThat(created.at("/metadata/managedFields").size()).isEqualTo(1);
        assertThat(entry.path("manager").asString()).isEqualTo("one");
        assertThat(entry.path("operation").asString()).isEqualTo("Apply");
        assertThat(entry.path("apiVersion").asString()).isEqualTo("v1");
        assertThat(entry.path("fieldsType").asString()).isEqualTo("FieldsV1");
        assertThat(entry.path("time").asString()).matches("....-..-..T..:..:..Z");
        assertThat(entry.path("fieldsV1")).isEqualTo(Json.parse("{\"f:data\":{\"f:k\":{}}}"));
    }

    @Test
    void only_an_apply_that_creates_the_object_has_to_name_it() {
        String unnamed = "{apiVersion: v1, kind: ConfigMap, data: {k: w}}";

        apply(maps + "/a", "one", unnamed).refused(400, "BadRequest", "name on the URL");
        apply(maps + "/a", "one", map("a", "{k: v}")).expect(201);
        apply(maps + "/a", "one", unnamed).expect(200);
    }

    @Test
    void applying_the_same_again_writes_nothing() {
        Answer created = apply(deployments + "/d", "one", DEPLOYMENT);

        Answer again = apply(deployments + "/d", "one", DEPLOYMENT);

        assertThat(again.status()).isEqualTo(200);
        assertThat(again.bytes()).isEqualTo(created.bytes());
    }

    @Test
    void what_another_manager_wrote_is_a_conflict_until_it_is_forced() {
        apply(deployments + "/d", "one", DEPLOYMENT).expect(201);
        api.merge(deployments + "/d?fieldManager=scaler", "{spec: {replicas: 5}}")
                .expect(200);

        Answer refused = apply(deployments + "/d", "one", DEPLOYMENT);
        JsonNode forced =
                send(deployments + "/d?fieldManager=one&force=true", DEPLOYMENT).expect(200);

        refused.refused(
                409,
                "Conflict",
                "Apply failed with 1 conflict: conflict with \"scaler\" using apps/v1: .spec.replicas");
        JsonNode cause = refused.json().at("/details/causes/0");
        assertThat(cause.path("reason").asString()).isEqualTo("FieldManagerConflict");
        assertThat(cause.path("field").asString()).isEqualTo(".spec.replicas");
        assertThat(cause.path("message").asString()).isEqualTo("conflict with \"scaler\" using apps/v1");
        assertThat(forced.at("/spec/replicas").asInt()).isEqualTo(2);
        assertThat(managers(forced)).containsExactly("one Apply");
    }

    @Test
    void several_conflicts_are_listed_by_manager() {
        apply(maps + "/a", "one", map("a", "{k: v, l: w}")).expect(201);

        apply(maps + "/a", "two", map("a", "{k: x, l: z}"))
                .refused(
                        409,
                        "Conflict",
                        "Apply failed with 2 conflicts: conflicts with \"one\":\n- .data.k\n- .data.l");
    }

    @Test
    void two_managers_that_state_the_same_share_it_and_it_stays_until_both_gave_it_up() {
        apply(maps + "/a", "one", map("a", "{k: v}")).expect(201);
        apply(maps + "/a", "two", map("a", "{k: v, other: x}")).expect(200);

        JsonNode afterOne = apply(maps + "/a", "one", map("a", "{mine: m}")).expect(200);
        JsonNode afterTwo = apply(maps + "/a", "two", map("a", "{other: x}")).expect(200);

        assertThat(afterOne.at("/data/k").asString()).isEqualTo("v");
        assertThat(afterTwo.at("/data").propertyNames()).containsExactlyInAnyOrder("other", "mine");
    }

    @Test
    void a_field_that_is_stated_no_more_goes_back_to_its_default() {
        apply(deployments + "/d", "one", DEPLOYMENT).expect(201);

        JsonNode after = apply(deployments + "/d", "one", DEPLOYMENT.replace("  replicas: 2\n", ""))
                .expect(200);

        assertThat(after.at("/spec/replicas").asInt()).isEqualTo(1);
    }

    @Test
    void elements_of_a_keyed_list_have_owners_of_their_own() {
        apply(deployments + "/d", "one", DEPLOYMENT).expect(201);
        apply(deployments + "/d", "two", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: d}
                spec: {template: {spec: {containers: [{name: two, image: i2}, {name: one, tty: true}]}}}
                """).expect(200);

        JsonNode changed =
                apply(deployments + "/d", "one", DEPLOYMENT.replace("i1", "i3")).expect(200);
        JsonNode left = apply(deployments + "/d", "two", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: d}
                """).expect(200);

        assertThat(containers(changed)).containsExactly("two=i2", "one=i3");
        assertThat(changed.at("/spec/template/spec/containers/1/tty").asBoolean())
                .isTrue();
        assertThat(containers(left)).containsExactly("one=i3");
        assertThat(left.at("/spec/template/spec/containers/0").has("tty")).isFalse();
        assertThat(managers(left)).containsExactly("one Apply");
    }

    @Test
    void a_key_that_is_left_out_is_its_default() {
        String service = """
                apiVersion: v1
                kind: Service
                metadata: {name: s}
                spec: {selector: {a: b}, ports: [{name: web, port: 80}]}
                """;
        apply(services + "/s", "one", service).expect(201);

        JsonNode after = apply(services + "/s", "one", service.replace("port: 80", "port: 80, targetPort: 8080"))
                .expect(200);

        assertThat(after.at("/spec/ports").size()).isEqualTo(1);
        assertThat(after.at("/spec/ports/0/targetPort").asInt()).isEqualTo(8080);
        assertThat(after.at("/metadata/managedFields/0/fieldsV1/f:spec/f:ports").propertyNames())
                .containsExactly("k:{\"port\":80,\"protocol\":\"TCP\"}");
    }

    @Test
    void sets_are_shared_and_atomic_lists_are_not() {
        apply(maps + "/a", "one", meta("a", "finalizers: [example.com/one]")).expect(201);
        apply(maps + "/a", "two", meta("a", "finalizers: [example.com/two]")).expect(200);
        JsonNode set = apply(maps + "/a", "one", meta("a", "labels: {a: b}")).expect(200);
        apply(deployments + "/d", "one", DEPLOYMENT.replace("image: i1", "image: i1, args: [a]"))
                .expect(201);

        Answer atomic = apply(deployments + "/d", "two", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: d}
                spec: {template: {spec: {containers: [{name: one, args: [b]}]}}}
                """);

        assertThat(set.at("/metadata/finalizers").toString()).isEqualTo("[\"example.com/two\"]");
        atomic.refused(409, "Conflict", ".spec.template.spec.containers[name=\"one\"].args");
        api.merge(maps + "/a", "{metadata: {finalizers: null}}").expect(200);
    }

    @Test
    void objects_of_declared_kinds_are_shared_as_their_schema_says() {
        String group = maps.split("/")[4] + ".apply.example.com";
        api.post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", """
                metadata: {name: ships.%1$s}
                spec:
                  group: %1$s
                  scope: Namespaced
                  names: {plural: ships, kind: Ship}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    subresources: {status: {}, scale: {specReplicasPath: .spec.sailors, statusReplicasPath: .status.aboard}}
                    schema: {openAPIV3Schema: {type: object, properties: {
                      spec: {type: object, properties: {
                        sailors: {type: integer},
                        berths: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [deck, side],
                          items: {type: object, required: [deck], properties: {
                            deck: {type: integer}, side: {type: string, default: port}, who: {type: string}}}},
                        flag: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}},
                        cargo: {type: object, x-kubernetes-preserve-unknown-fields: true}}},
                      status: {type: object, properties: {aboard: {type: integer}}}}}}
                """.formatted(group))
                .expect(201);
        String ship = "/apis/" + group + "/v1/namespaces/" + maps.split("/")[4] + "/ships/s";
        String head = "apiVersion: " + group + "/v1\nkind: Ship\nmetadata: {name: s}\nspec: ";

        apply(ship, "one", head + "{berths: [{deck: 1, who: a}], flag: {a: b}, cargo: {tea: {tons: 1}, salt: [1]}}\n")
                .expect(201);
        JsonNode both = apply(ship, "two", head + "{berths: [{deck: 2, side: starboard}], cargo: {rice: {tons: 2}}}\n")
                .expect(200);
        Answer atomic = apply(ship, "two", head + "{flag: {c: d}}\n");
        JsonNode scaled = send(ship + "/scale?fieldManager=crew", """
                        {apiVersion: autoscaling/v1, kind: Scale, metadata: {name: s}, spec: {replicas: 4}}
                        """).expect(200);
        JsonNode left = apply(ship, "one", head + "{berths: [{deck: 1, side: port, who: c}], cargo: {salt: [1]}}\n")
                .expect(200);

        assertThat(both.at("/spec/berths").size()).isEqualTo(2);
        atomic.refused(409, "Conflict", "conflict with \"one\": .spec.flag");
        assertThat(scaled.at("/spec/replicas").asInt()).isEqualTo(4);
        assertThat(left.at("/spec/sailors").asInt()).isEqualTo(4);
        assertThat(left.at("/spec/berths/0/who").asString()).isEqualTo("c");
        assertThat(left.at("/spec/berths/1/side").asString()).isEqualTo("starboard");
        assertThat(left.at("/spec").has("flag")).isFalse();
        assertThat(left.at("/spec/cargo").propertyNames()).containsExactlyInAnyOrder("salt", "rice");
        assertThat(managers(left)).containsExactlyInAnyOrder("one Apply", "two Apply", "crew Apply");
    }

    @Test
    void a_dry_run_applies_nothing() {
        JsonNode created = send(maps + "/a?fieldManager=one&dryRun=All", map("a", "{k: v}"))
                .expect(201);
        api.get(maps + "/a").refused(404, "NotFound");
        Answer real = apply(maps + "/a", "one", map("a", "{k: v}"));
        JsonNode changed = send(maps + "/a?fieldManager=one&dryRun=All", map("a", "{k: w}"))
                .expect(200);

        assertThat(created.at("/data/k").asString()).isEqualTo("v");
        assertThat(changed.at("/data/k").asString()).isEqualTo("w");
        assertThat(api.get(maps + "/a").bytes()).isEqualTo(real.bytes());
    }

    @Test
    void what_cannot_be_applied_is_refused_with_its_reason() {
        send(maps + "/a", map("a", "{}"))
                .refused(422, "Invalid", "fieldManager: Required value: is required for apply patch");
        send(maps + "/a?fieldManager=" + "x".repeat(129), map("a", "{}"))
                .refused(422, "Invalid", "may not be more than 128 bytes");
        send(maps + "/a?fieldManager=a%07b", map("a", "{}")).refused(422, "Invalid", "printable characters");
        api.merge(maps + "/a?force=true", "{data: {}}")
                .refused(422, "Invalid", "force: Forbidden: may not be specified for non-apply patch");
        apply(maps + "/a", "one", "{metadata: {name: a}}").refused(400, "BadRequest", "apiVersion and kind");
        apply(maps + "/a", "one", map("a", "{}").replace("v1", "v2"))
                .refused(400, "BadRequest", "incorrect version specified in apply patch");
        apply(maps + "/a", "one", map("b", "{}")).refused(400, "BadRequest", "does not match the name on the URL");
        apply(maps + "/a", "one", meta("a", "managedFields: [{manager: me}]"))
                .refused(400, "BadRequest", "metadata.managedFields must be nil");
        apply(maps + "/a", "one", map("a", "{}") + "bogus: 1\n")
                .refused(400, "BadRequest", ".bogus: field not declared in schema");
        apply(maps + "/a", "one", "{").refused(400, "BadRequest");
        apply(maps + "/a", "one", "[]").refused(400, "BadRequest");
        apply(deployments + "/d", "one", DEPLOYMENT.replace("- {name: one", "- {name: one}\n      - {name: one"))
                .refused(400, "BadRequest", "duplicate entries for key [name=\"one\"]");
        api.send(
                        "PATCH",
                        maps + "/a?fieldManager=one",
                        Map.of("content-type", "application/apply-patch+cbor"),
                        new byte[] {(byte) 0xa0})
                .refused(415, "UnsupportedMediaType", "application/apply-patch+yaml");
    }

    @Test
    void a_configuration_that_names_an_old_revision_is_a_conflict() {
        Answer created = apply(maps + "/a", "one", map("a", "{k: v}"));
        apply(maps + "/a", "one", map("a", "{k: w}")).expect(200);

        apply(maps + "/a", "one", meta("a", "resourceVersion: '" + created.revision() + "'"))
                .refused(409, "Conflict", "the object has been modified");
    }

    @Test
    void an_empty_value_that_is_as_good_as_none_makes_no_difference() {
        String mounted = DEPLOYMENT.replace(
                        "ports: [{containerPort: 80}]",
                        "ports: [{containerPort: 80}], volumeMounts: [{name: v, mountPath: /v, readOnly: false}]")
                + "      volumes: [{name: v, emptyDir: {}}]\n";
        JsonNode created = apply(deployments + "/d", "one", mounted).expect(201);
        Answer changed = api.merge(deployments + "/d", "{metadata: {labels: {some: thing}}}");
        Answer again = apply(deployments + "/d", "one", mounted);

        assertThat(created.at("/spec/template/spec/containers/0/volumeMounts/0").has("readOnly"))
                .isFalse();
        assertThat(changed.expect(200).at("/metadata/generation").asInt()).isEqualTo(1);
        assertThat(again.revision()).isEqualTo(changed.revision());
    }

    private static String meta(String name, String more) {
        return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + ", " + more + "}\n";
    }

    private static List<String> containers(JsonNode deployment) {
        List<String> containers = new ArrayList<>();
        for (JsonNode container : deployment.at("/spec/template/spec/containers")) {
            containers.add(container.path("name").asString() + "="
                    + container.path("image").asString());
        }
        return containers;
    }
}
