package org.nakhoda.controllers.storagemigration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.TestControllerManager.eventually;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import tools.jackson.databind.JsonNode;

class StorageVersionMigrationTest {
    private static final String MIGRATIONS = "/apis/storagemigration.k8s.io/v1/storageversionmigrations";
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private static TestControllerManager controllers;

    private final TestClient admin = SharedApiServer.admin();
    private final String name = SharedApiServer.namespace();
    private final String group = name + ".example.com";

    @BeforeAll
    static void start() {
        controllers = new TestControllerManager();
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    private static String versions(boolean v1Stored) {
        String version = "{name: %s, served: true, storage: %s, schema: {openAPIV3Schema: {type: object}}}";
        return "[" + version.formatted("v1", v1Stored) + ", " + version.formatted("v2", !v1Stored) + "]";
    }

    private JsonNode migrate(String resourceGroup, String resource, String outcome) {
        admin.post(
                        MIGRATIONS,
                        "{metadata: {name: %s}, spec: {resource: {group: '%s', resource: %s}}}"
                                .formatted(name, resourceGroup, resource))
                .expect(201);
        eventually(
                outcome, () -> admin.get(MIGRATIONS + "/" + name).text().contains("StorageVersionMigration" + outcome));
        return admin.get(MIGRATIONS + "/" + name).json();
    }

    @Test
    void objectsOfAnOldStorageVersionAreRewrittenAndThatVersionIsForgotten() {
        String crd = CRDS + "/boats." + group;
        String boats = "/apis/" + group + "/v1/namespaces/" + name + "/boats";
        String boat = "{apiVersion: " + group + "/v1, kind: Boat, metadata: {name: %s}}";
        admin.post(
                        CRDS,
                        "{metadata: {name: boats.%1$s}, spec: {group: %1$s, scope: Namespaced, names: {plural: boats, kind: Boat}, versions: %2$s}}"
                                .formatted(group, versions(true)))
                .expect(201);
        String oldRevision = admin.post(boats, boat.formatted("old")).revision();
        admin.merge(crd, "{spec: {versions: " + versions(false) + "}}").expect(200);
        String newRevision = admin.post(boats, boat.formatted("new")).revision();
        assertThat(admin.get(crd).json().at("/status/storedVersions")).hasToString("[\"v1\",\"v2\"]");

        JsonNode migration = migrate(group, "boats", "Succeeded");

        assertThat(migration.at("/status/resourceVersion").asString()).isNotEmpty();
        assertThat(admin.get(boats + "/old").revision()).isNotEqualTo(oldRevision);
        assertThat(admin.get(boats + "/new").revision()).isEqualTo(newRevision);
        assertThat(admin.get(crd).json().at("/status/storedVersions")).hasToString("[\"v2\"]");
        assertThat(admin.get(crd).text()).contains("MigrationSucceeded");
        admin.merge(MIGRATIONS + "/" + name + "/status", "{status: {conditions: []}}")
                .refused(422, "Invalid", "Succeeded must stay true");
        admin.merge(MIGRATIONS + "/" + name, "{spec: {resource: {resource: ships}}}")
                .refused(422, "Invalid", "immutable");
    }

    @Test
    void aResourceThatIsNotStoredFails() {
        assertThat(migrate("", "componentstatuses", "Failed").toString()).contains("cannot be listed and patched");
    }
}
