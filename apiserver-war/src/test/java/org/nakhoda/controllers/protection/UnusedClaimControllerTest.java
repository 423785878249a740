package org.nakhoda.controllers.protection;

import static org.nakhoda.apiserver.testing.TestControllerManager.eventually;

import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import tools.jackson.databind.JsonNode;

class UnusedClaimControllerTest {
    private final TestClient admin = SharedApiServer.admin();
    private final String name = SharedApiServer.namespace();
    private final String root = "/api/v1/namespaces/" + name;

    @Test
    void aBoundClaimIsUnusedUnlessAnUnfinishedPodRefersToIt() {
        TestControllerManager controllers = new TestControllerManager();
        try (controllers) {
            admin.post(
                            "/api/v1/persistentvolumes",
                            "{metadata: {name: %1$s}, spec: {storageClassName: %1$s, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /x}}}"
                                    .formatted(name))
                    .expect(201);
            admin.post(
                            root + "/persistentvolumeclaims",
                            "{metadata: {name: data}, spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
                                    .formatted(name))
                    .expect(201);
            awaitUnused("True");

            admin.post(
                            root + "/pods",
                            "{metadata: {name: p}, spec: {containers: [{name: c, image: i}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}")
                    .expect(201);
            awaitUnused("False");

            admin.merge(root + "/pods/p/status", "{status: {phase: Succeeded}}").expect(200);
            awaitUnused("True");
        }
    }

    private void awaitUnused(String status) {
        eventually("Unused=" + status, () -> {
            JsonNode condition =
                    admin.get(root + "/persistentvolumeclaims/data").json().at("/status/conditions/0");
            return condition.path("type").asString("").equals("Unused")
                    && condition.path("status").asString("").equals(status);
        });
    }
}
