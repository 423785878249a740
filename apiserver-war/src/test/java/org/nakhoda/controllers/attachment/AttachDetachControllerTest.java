package org.nakhoda.controllers.attachment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.TestControllerManager.eventually;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import org.nakhoda.client.volume.CsiVolumeId;

/** The attach and detach controller. The test writes what a driver's attacher and the nodes' agents would. */
class AttachDetachControllerTest {
    private static final String ATTACHMENTS = "/apis/storage.k8s.io/v1/volumeattachments/";

    private static TestControllerManager controllers;

    private final TestClient api = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String in = "/api/v1/namespaces/" + namespace;
    private final CsiVolumeId volume = new CsiVolumeId("disks.example.com", namespace);
    private final String a = namespace + "-a";
    private final String b = namespace + "-b";

    @BeforeAll
    static void start() {
        controllers = new TestControllerManager();
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    private void twoNodesAndAClaim(String mode) {
        for (String node : List.of(a, b)) {
            api.post("/api/v1/nodes", "{metadata: {name: " + node + "}}").expect(201);
        }
        api.post("/api/v1/persistentvolumes", """
                {metadata: {name: %1$s}, spec: {accessModes: [%2$s], capacity: {storage: 1Gi},
                 claimRef: {namespace: %1$s, name: data}, csi: {driver: disks.example.com, volumeHandle: %1$s}}}
                """.formatted(namespace, mode)).expect(201);
        api.post(in + "/persistentvolumeclaims", """
                {metadata: {name: data}, spec: {accessModes: [%s], storageClassName: '', resources: {requests: {storage: 1Gi}}}}
                """.formatted(mode)).expect(201);
    }

    private void pod(String name, String node) {
        api.post(in + "/pods", """
                {metadata: {name: %s}, spec: {nodeName: %s, containers: [{name: c, image: i}],
                 volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
                """.formatted(name, node)).expect(201);
    }

    private boolean hasAttachment(String node) {
        return api.get(ATTACHMENTS + volume.attachmentName(node)).json().has("spec");
    }

    private void attacherSays(String node, String status) {
        eventually("the attachment", () -> hasAttachment(node));
        api.merge(ATTACHMENTS + volume.attachmentName(node) + "/status", "{status: " + status + "}")
                .expect(200);
    }

    private String reported(String node) {
        return api.get("/api/v1/nodes/" + node)
                .json()
                .at("/status/volumesAttached/0/name")
                .asString("");
    }

    private void hears(String message) {
        eventually(message, () -> api.get(in + "/events").json().findValuesAsString("message").stream()
                .anyMatch(said -> said.contains(message)));
    }

    private void aPodWaitsForTheVolumeThatAnotherHasLeftMounted() {
        twoNodesAndAClaim("ReadWriteOnce");
        pod("first", a);
        attacherSays(a, "{attached: true}");
        eventually("the report", () -> reported(a).equals("kubernetes.io/csi/disks.example.com^" + namespace));
        api.merge("/api/v1/nodes/" + a + "/status", "{status: {volumesInUse: ['" + volume.uniqueName() + "']}}")
                .expect(200);
        pod("second", b);
        hears("Volume is already used by pod(s) first");
        api.delete(in + "/pods/first?gracePeriodSeconds=0").expect(200);
        hears("Volume is already exclusively attached to one node");
        assertThat(hasAttachment(a)).isTrue();
        assertThat(hasAttachment(b)).isFalse();
    }

    private void itMoves() {
        eventually("the move", () -> hasAttachment(b));
        assertThat(hasAttachment(a)).isFalse();
        assertThat(reported(a)).isEmpty();
    }

    @Test
    void a_volume_moves_to_another_node_when_the_first_has_unmounted_it() {
        aPodWaitsForTheVolumeThatAnotherHasLeftMounted();

        api.merge("/api/v1/nodes/" + a + "/status", "{status: {volumesInUse: null}}")
                .expect(200);

        itMoves();
    }

    @Test
    void a_node_that_is_out_of_service_is_not_waited_for() {
        aPodWaitsForTheVolumeThatAnotherHasLeftMounted();

        api.merge(
                        "/api/v1/nodes/" + a,
                        "{spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}}")
                .expect(200);

        itMoves();
    }

    @Test
    void a_volume_for_many_goes_to_both_nodes_and_a_failure_is_told_to_the_pod() {
        twoNodesAndAClaim("ReadWriteMany");
        pod("first", a);
        pod("second", b);

        attacherSays(a, "{attached: true}");
        attacherSays(b, "{attached: false, attachError: {message: no free slot}}");

        hears("AttachVolume.Attach succeeded");
        hears("AttachVolume.Attach failed for volume \"" + namespace + "\" : no free slot");
        assertThat(reported(b)).isEmpty();
    }
}
