package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.db.store.EncodedDocument;
import org.nakhoda.db.store.Write;
import org.nakhoda.db.store.WriteOutcome;

/** Objects that would be refused today, as they are found in the database after an upgrade. */
class StoredByEarlierReleasesTest {
    private static final TestClient API = SharedApiServer.admin();

    private final String namespace = SharedApiServer.namespace();

    private static String nested(String key, int levels) {
        return ("{\"" + key + "\":").repeat(levels) + "{}" + "}".repeat(levels);
    }

    static Stream<Arguments> odd() {
        return Stream.of(
                Arguments.of(
                        "apps",
                        "controllerrevisions",
                        "ControllerRevision",
                        "\"revision\":1,\"data\":" + nested("a", 490)),
                Arguments.of(
                        "",
                        "configmaps",
                        "ConfigMap",
                        "\"metadata\":{\"managedFields\":[{\"manager\":\"me\",\"operation\":\"Update\",\"apiVersion\":\"v1\","
                                + "\"fieldsType\":\"FieldsV1\",\"fieldsV1\":" + nested("f:a", 194) + "}]}"),
                Arguments.of(
                        "resource.k8s.io",
                        "resourceclaims",
                        "ResourceClaim",
                        "\"spec\":{\"devices\":{\"requests\":[{\"name\":\"r\",\"exactly\":{\"deviceClassName\":\"c\","
                                + "\"allocationMode\":\"ExactCount\",\"count\":1,\"selectors\":[{\"cel\":{\"expression\":\"?\"}}],"
                                + "\"tolerations\":[{\"operator\":\"Sometimes\"}]}}]}}"),
                Arguments.of("", "secrets", "Secret", "\"type\":\"Opaque\",\"data\":{\"password\":\"p-ssw0rd!\"}"),
                Arguments.of(
                        "coordination.k8s.io",
                        "leases",
                        "Lease",
                        "\"spec\":{\"holderIdentity\":\"me\",\"renewTime\":\"2024-01-01T00:00:05+00:00\"}"),
                Arguments.of(
                        "",
                        "events",
                        "Event",
                        "\"involvedObject\":{\"kind\":\"Pod\",\"name\":\"x\",\"namespace\":\"@\"},\"lastTimestamp\":\"+999999999-12-31T23:59:59Z\""),
                Arguments.of(
                        "",
                        "services",
                        "Service",
                        "\"spec\":{\"type\":\"ExternalName\",\"externalName\":\"" + "a".repeat(64)
                                + ".example.org\"}"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("odd")
    void what_would_be_refused_today_is_listed_changed_and_deleted(
            String group, String resource, String kind, String fields) {
        String collection =
                (group.isEmpty() ? "/api/v1" : "/apis/" + group + "/v1") + "/namespaces/" + namespace + "/" + resource;
        String odd = collection + "/odd";
        put(group, resource, namespace, "odd", kind, fields.replace("@", namespace));

        assertThat(API.get(collection).expect(200).toString()).contains("\"odd\"");
        API.get(collection, "application/json;as=Table;g=meta.k8s.io;v=v1").expect(200);
        assertThat(API.get(collection, "application/vnd.kubernetes.protobuf").status())
                .isEqualTo(200);
        API.merge(odd, "{metadata: {finalizers: [example.org/held]}}").expect(200);
        API.delete(odd).expect(200);
        API.merge(odd, "{metadata: {finalizers: null}}").expect(200);

        API.get(odd).expect(404);
    }

    @Test
    void a_definition_that_would_be_refused_today_serves_its_kind_and_stops_no_other() {
        put(
                "apiextensions.k8s.io",
                "customresourcedefinitions",
                "",
                "odds.old.example.org",
                "CustomResourceDefinition",
                """
                "spec":{"group":"old.example.org","scope":"Namespaced",
                "names":{"plural":"odds","singular":"odd","kind":"Odd","listKind":"OddList"},
                "versions":[{"name":"v1","served":true,"storage":true,
                "additionalPrinterColumns":[{"name":"A","type":"string","jsonPath":".spec.l[1::2147483647].x"},
                {"name":"B","type":"string","jsonPath":".spec..*..*..*..*"}],
                "schema":{"openAPIV3Schema":{"type":"object","properties":{"spec":{"type":"object","properties":{
                "n":{"type":"number","maximum":"NaN","multipleOf":1e1000000000},
                "l":{"type":"array","items":{"type":"object","properties":{"x":{"type":"integer"}}}}}}}}}}]},
                "status":{"storedVersions":["v1"],
                "acceptedNames":{"plural":"odds","singular":"odd","kind":"Odd","listKind":"OddList"},
                "conditions":[{"type":"NamesAccepted","status":"True"},{"type":"Established","status":"True"}]}""");
        String odds = "/apis/old.example.org/v1/namespaces/" + namespace + "/odds";

        API.post(odds, "{metadata: {name: a}, spec: {l: [{x: 1}, {x: 2}]}}").expect(201);

        assertThat(API.get(odds, "application/json;as=Table;g=meta.k8s.io;v=v1")
                        .expect(200)
                        .at("/rows/0/cells/1")
                        .asString())
                .isEqualTo("2");
        API.get("/openapi/v2").expect(200);
        API.get("/openapi/v3/apis/old.example.org/v1").expect(200);
        API.get("/api/v1/namespaces/" + namespace + "/configmaps").expect(200);
        API.delete("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/odds.old.example.org")
                .expect(200);
    }

    /** Straight into the store, past all that judges what clients send. */
    private static void put(String group, String resource, String namespace, String name, String kind, String fields) {
        String revision = "\"resourceVersion\":\"";
        String uid = UUID.randomUUID().toString();
        String metadata = "\"metadata\":{\"name\":\"" + name + "\",\"namespace\":\"" + namespace + "\",\"uid\":\"" + uid
                + "\"," + revision + "\",\"creationTimestamp\":\"2026-01-01T00:00:00Z\"";
        String rest =
                fields.startsWith("\"metadata\":{") ? "," + fields.substring("\"metadata\":{".length()) : "}," + fields;
        String json = "{\"kind\":\"" + kind + "\",\"apiVersion\":\"" + (group.isEmpty() ? "" : group + "/") + "v1\","
                + metadata + rest + "}";
        EncodedDocument document = new EncodedDocument(
                uid,
                json.getBytes(StandardCharsets.UTF_8),
                json.indexOf(revision) + revision.length(),
                Map.of(),
                Map.of());

        WriteOutcome outcome = SharedApiServer.server()
                .store()
                .commit(new Write.Create(
                        new ResourceKey(new GroupResource(group, resource), namespace, name), document))
                .join();

        assertThat(outcome).isInstanceOf(WriteOutcome.Committed.class);
    }
}
