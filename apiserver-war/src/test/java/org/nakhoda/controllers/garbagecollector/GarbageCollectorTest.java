package org.nakhoda.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;

/** Objects that go with their owners. */
class GarbageCollectorTest {
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String group = namespace + ".example.com";
    private final String maps = "/api/v1/namespaces/" + namespace + "/configmaps";

    private String definition(String conversion, boolean oldIsStored) {
        return """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: hosts.%1$s}
                spec:
                  group: %1$s
                  scope: Namespaced
                  names: {plural: hosts, kind: Host}
                  conversion: %2$s
                  versions:
                  - {name: v1, served: true, storage: %3$s, schema: {openAPIV3Schema: {type: object}}}
                  - {name: v2, served: true, storage: %4$s, schema: {openAPIV3Schema: {type: object}}}
                """.formatted(group, conversion, oldIsStored, !oldIsStored);
    }

    @Test
    void garbage_is_collected_though_the_objects_of_some_kind_cannot_be_listed() {
        admin.post(CRDS, definition("{strategy: None}", true)).expect(201);
        admin.post(
                        "/apis/" + group + "/v1/namespaces/" + namespace + "/hosts",
                        "{apiVersion: " + group + "/v1, kind: Host, metadata: {name: melaka}}")
                .expect(201);
        admin.replace(
                        CRDS + "/hosts." + group,
                        definition(
                                "{strategy: Webhook, webhook: {conversionReviewVersions: [v1],"
                                        + " clientConfig: {url: 'https://127.0.0.1:1/convert'}}}",
                                false))
                .expect(200);
        admin.get("/apis/" + group + "/v2/hosts").expect(500);
        String owner = admin.post(maps, "{metadata: {name: owner}}")
                .expect(201)
                .at("/metadata/uid")
                .asString();
        admin.post(
                        maps,
                        "{metadata: {name: dependent, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner,"
                                + " uid: " + owner + "}]}}")
                .expect(201);

        try (TestControllerManager controllers = new TestControllerManager()) {
            admin.delete(maps + "/owner").expect(200);

            TestControllerManager.eventually(
                    "the end of the dependent",
                    () -> admin.get(maps + "/dependent").status() == 404);
        }
    }

    @Test
    void what_a_namespace_held_does_not_outlive_it() {
        String job = "/apis/batch/v1/namespaces/" + namespace + "/jobs/count";
        admin.post(
                        "/apis/batch/v1/namespaces/" + namespace + "/jobs",
                        "{metadata: {name: count, finalizers: [example.com/hold]}, spec: {suspend: true, template: {spec: "
                                + "{restartPolicy: Never, containers: [{name: c, image: i}]}}}}")
                .expect(201);

        try (TestControllerManager controllers = new TestControllerManager()) {
            admin.delete("/api/v1/namespaces/" + namespace).expect(200);
            TestControllerManager.eventually(
                    "the deletion of the job",
                    () -> admin.get(job).json().path("metadata").has("deletionTimestamp"));

            // a job leaves its pods by default, and would wait for that here
            assertThat(admin.get(job).json().at("/metadata/finalizers").toString())
                    .isEqualTo("[\"example.com/hold\"]");
            admin.merge(job, "{metadata: {finalizers: null}}").expect(200);
        }
    }
}
