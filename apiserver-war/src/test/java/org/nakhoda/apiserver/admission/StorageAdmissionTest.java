package org.nakhoda.apiserver.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import tools.jackson.databind.JsonNode;

/** Claims and volumes: the class they get, whether they may grow, and that they stay while they are used. */
class StorageAdmissionTest {
    private static final String CLASSES = "/apis/storage.k8s.io/v1/storageclasses";

    private final TestClient admin = SharedApiServer.admin();
    private String namespace;
    private String root;

    @BeforeEach
    void aNamespace() {
        namespace = SharedApiServer.namespace();
        root = "/api/v1/namespaces/" + namespace + "/";
    }

    @AfterEach
    void noClassesAndNodes() {
        admin.delete("/api/v1/nodes/" + namespace);
        admin.delete(CLASSES + "/" + namespace + "-a");
        admin.delete(CLASSES + "/" + namespace + "-b");
    }

    private TestClient.Answer claim(String name, String more) {
        return admin.post(
                root + "persistentvolumeclaims",
                "{metadata: {name: " + name + "}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage:"
                        + " 1Gi}}" + more + "}}");
    }

    private void storageClass(String suffix, String more) {
        admin.post(
                        CLASSES,
                        "{metadata: {name: " + namespace + "-" + suffix + ", annotations: {"
                                + "storageclass.kubernetes.io/is-default-class: \"true\"}}, provisioner: p.example.com"
                                + more + "}")
                .expect(201);
    }

    @Test
    void a_claim_without_a_class_gets_the_default_one_and_one_that_wants_none_gets_none() {
        assertThat(claim("before", "").expect(201).at("/spec/storageClassName").asString())
                .as("the class of a new cluster")
                .isEqualTo("standard");
        storageClass("a", "");

        assertThat(claim("silent", "").expect(201).at("/spec/storageClassName").asString())
                .isEqualTo(namespace + "-a");
        assertThat(claim("none", ", storageClassName: \"\"")
                        .expect(201)
                        .at("/spec/storageClassName")
                        .asString())
                .isEmpty();
        assertThat(claim("other", ", storageClassName: other")
                        .expect(201)
                        .at("/spec/storageClassName")
                        .asString())
                .isEqualTo("other");
    }

    @Test
    void a_claim_grows_only_if_its_class_can_grow_volumes() {
        storageClass("a", "");
        storageClass("b", ", allowVolumeExpansion: true");
        for (String suffix : new String[] {"a", "b"}) {
            claim(suffix, ", storageClassName: " + namespace + "-" + suffix).expect(201);
            admin.merge(
                            root + "persistentvolumeclaims/" + suffix + "/status",
                            "{status: {phase: Bound, capacity: {storage: 1Gi}}}")
                    .expect(200);
        }
        String more = "{spec: {resources: {requests: {storage: 2Gi}}}}";
        claim("pending", ", storageClassName: " + namespace + "-b").expect(201);

        admin.merge(root + "persistentvolumeclaims/pending", more)
                .refused(422, "Invalid", "spec is immutable after creation except resources.requests");
        admin.merge(root + "persistentvolumeclaims/a", more)
                .refused(
                        403,
                        "Forbidden",
                        "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc"
                                + " must support resize");
        admin.merge(root + "persistentvolumeclaims/b", more).expect(200);
    }

    @Test
    void a_class_of_attributes_may_be_taken_back_until_it_is_applied() {
        String claim = root + "persistentvolumeclaims/c";
        claim("c", "").expect(201);
        String fast = "{spec: {volumeAttributesClassName: fast}}";
        String none = "{spec: {volumeAttributesClassName: null}}";
        admin.merge(claim, fast).refused(422, "Invalid", "spec is immutable after creation");
        admin.merge(claim + "/status", "{status: {phase: Bound, capacity: {storage: 1Gi}}}")
                .expect(200);

        admin.merge(claim, fast).expect(200);
        admin.merge(claim, none).expect(200);
        admin.merge(claim, fast).expect(200);
        admin.merge(claim + "/status", "{status: {currentVolumeAttributesClassName: fast}}")
                .expect(200);

        admin.merge(claim, none)
                .refused(422, "Invalid", "update to nil is forbidden when status.currentVolumeAttributesClassName");
    }

    /** A claim of the standard class that has its directory, as after its first pod. */
    private String boundClaim(String name) {
        claim(name, "").expect(201);
        String claim = root + "persistentvolumeclaims/" + name;
        admin.merge(claim, "{metadata: {annotations: {volume.kubernetes.io/selected-node: " + namespace + "}}}")
                .expect(200);
        TestControllerManager.eventually(
                "the binding", () -> status(claim, "phase").equals("Bound"));
        return claim;
    }

    private String status(String object, String field) {
        return admin.get(object).expect(200).path("status").path(field).asString("");
    }

    private String capacity(String claim) {
        return admin.get(claim).expect(200).at("/status/capacity/storage").asString("");
    }

    private boolean isTold(String reason, String message) {
        for (JsonNode event : admin.get(root + "events").expect(200).path("items")) {
            if (event.path("reason").asString("").equals(reason)
                    && event.path("message").asString("").equals(message)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void a_claim_of_a_new_cluster_grows_at_once_and_does_not_shrink_below_what_it_has() {
        admin.post("/api/v1/nodes", "{metadata: {name: " + namespace + "}}").expect(201);
        try (TestControllerManager controllers = new TestControllerManager()) {
            String claim = boundClaim("data");

            admin.merge(claim, "{spec: {resources: {requests: {storage: 3Gi}}}}")
                    .expect(200);

            TestControllerManager.eventually(
                    "a larger claim", () -> capacity(claim).equals("3Gi"));
            JsonNode grown = admin.get(claim).expect(200);
            String volume =
                    "/api/v1/persistentvolumes/" + grown.at("/spec/volumeName").asString();
            assertThat(admin.get(volume)
                            .expect(200)
                            .at("/spec/capacity/storage")
                            .asString())
                    .isEqualTo("3Gi");
            assertThat(grown.at("/status/allocatedResources/storage").asString())
                    .isEqualTo("3Gi");
            assertThat(grown.at("/status/conditions").findValuesAsString("type"))
                    .isSubsetOf("Unused");
            assertThat(grown.path("status").has("allocatedResourceStatuses")).isFalse();
            TestControllerManager.eventually(
                    "the event",
                    () -> isTold("VolumeResizeSuccessful", "ExpandVolume succeeded for volume " + namespace + "/data"));
            admin.merge(claim, "{spec: {resources: {requests: {storage: 2Gi}}}}")
                    .refused(422, "Invalid", "field can not be less than status.capacity");
        }
    }

    @Test
    void a_claim_stays_while_a_pod_on_a_node_uses_it_and_goes_with_the_pod() {
        claim("c", "").expect(201);
        admin.post(
                        root + "pods",
                        "{metadata: {name: p}, spec: {nodeName: n9, volumes: [{name: v, persistentVolumeClaim: {claimName:"
                                + " c}}], containers: [{name: a, image: i}]}}")
                .expect(201);
        admin.post(root + "persistentvolumeclaims", claimNamed("unused")).expect(201);
        try (TestControllerManager controllers = new TestControllerManager()) {
            admin.delete(root + "persistentvolumeclaims/c").expect(200);
            admin.delete(root + "persistentvolumeclaims/unused").expect(200);
            gone("persistentvolumeclaims/unused");
            JsonNode claim = admin.get(root + "persistentvolumeclaims/c").expect(200);
            assertThat(claim.at("/metadata/finalizers/0").asString()).isEqualTo("kubernetes.io/pvc-protection");
            assertThat(claim.at("/metadata").has("deletionTimestamp")).isTrue();

            admin.delete(root + "pods/p?gracePeriodSeconds=0").expect(200);

            gone("persistentvolumeclaims/c");
        }
    }

    private static String claimNamed(String name) {
        return "{metadata: {name: " + name + "}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage:"
                + " 1Gi}}}}";
    }

    private void gone(String path) {
        TestControllerManager.eventually(
                "the end of " + path, () -> admin.get(root + path).status() == 404);
    }

    @Test
    void a_volume_stays_while_it_is_bound_and_an_attributes_class_while_a_claim_names_it() {
        String volume = "/api/v1/persistentvolumes/" + namespace;
        String attributes = "/apis/storage.k8s.io/v1/volumeattributesclasses/" + namespace;
        admin.post(
                        "/api/v1/persistentvolumes",
                        "{metadata: {name: " + namespace + "}, spec: {accessModes: [ReadWriteOnce], capacity: {storage:"
                                + " 1Gi}, hostPath: {path: /x}}}")
                .expect(201);
        admin.merge(volume + "/status", "{status: {phase: Bound}}").expect(200);
        admin.post(
                        "/apis/storage.k8s.io/v1/volumeattributesclasses",
                        "{metadata: {name: " + namespace + "}, driverName: d.example.com, parameters: {a: b}}")
                .expect(201);
        claim("c", ", volumeAttributesClassName: " + namespace).expect(201);
        try (TestControllerManager controllers = new TestControllerManager()) {
            admin.delete(volume).expect(200);
            admin.delete(attributes).expect(200);
            admin.merge(volume + "/status", "{status: {phase: Released}}").expect(200);
            TestControllerManager.eventually(
                    "the end of the volume", () -> admin.get(volume).status() == 404);
            admin.get(attributes).expect(200);

            admin.delete(root + "persistentvolumeclaims/c").expect(200);

            TestControllerManager.eventually(
                    "the end of the class", () -> admin.get(attributes).status() == 404);
        }
    }

    /** Quotas charge the class in the annotation, so changing it would free the quota of a volume that still exists. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                 | gold | cheap | gold  | 422
            gold |      | cheap |       | 422
            gold |      |       |       | 422
            gold |      | gold  | cheap | 422
            gold |      | gold  | gold  | 200
            gold |      |       | gold  | 200
            gold |      | gold  |       | 200
            """)
    void the_class_of_a_claim_does_not_change_through_its_annotation(
            String annotation, String field, String newAnnotation, String newField, int status) {
        String annotations = "annotations: {volume.beta.kubernetes.io/storage-class: %s}";
        admin.post(
                        root + "persistentvolumeclaims",
                        "{metadata: {name: c, " + (annotation == null ? "" : annotations.formatted(annotation))
                                + "}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: "
                                + field + "}}")
                .expect(201);

        admin.merge(
                        root + "persistentvolumeclaims/c",
                        "{metadata: {" + annotations.formatted(newAnnotation) + "}, spec: {storageClassName: "
                                + newField + "}}")
                .expect(status);
    }
}
