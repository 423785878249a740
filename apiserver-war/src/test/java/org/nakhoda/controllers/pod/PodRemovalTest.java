package org.nakhoda.controllers.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.TestControllerManager.eventually;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;
import tools.jackson.databind.JsonNode;

/** Pods that controllers remove, and what is said about them before. */
class PodRemovalTest {
    private static TestControllerManager controllers;

    private final TestClient api = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String node = namespace + "-node";
    private final String pods = "/api/v1/namespaces/" + namespace + "/pods";

    @BeforeAll
    static void start() {
        controllers = new TestControllerManager();
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    private void node(String ready, String taint) {
        api.post(
                        "/api/v1/nodes",
                        "{metadata: {name: " + node + "}, spec: {taints: [{key: " + taint + ", effect: NoExecute}]}}")
                .expect(201);
        api.merge(
                        "/api/v1/nodes/" + node + "/status",
                        "{status: {conditions: [{type: Ready, status: '" + ready + "'}]}}")
                .expect(200);
    }

    private void pod(String name, String spec) {
        api.post(
                        pods,
                        "{metadata: {name: " + name + ", finalizers: [example.com/hold]}, spec: {" + spec
                                + "containers: [{name: c, image: i}]}}")
                .expect(201);
    }

    private JsonNode pod(String name) {
        return api.get(pods + "/" + name).json();
    }

    private boolean isLeaving(String name) {
        return pod(name).at("/metadata/deletionTimestamp").isString();
    }

    private String disruption(String name) {
        for (JsonNode condition : pod(name).at("/status/conditions")) {
            if (condition.path("type").asString().equals("DisruptionTarget")) {
                return condition.path("reason").asString();
            }
        }
        return "";
    }

    @Test
    void a_pod_leaves_a_tainted_node_when_it_has_tolerated_that_for_long_enough() {
        node("True", "example.com/repair");
        pod(
                "patient",
                "nodeName: " + node + ", tolerations: [{key: example.com/repair, operator: Exists, effect: NoExecute,"
                        + " tolerationSeconds: 1}], ");
        pod("steady", "nodeName: " + node + ", tolerations: [{key: example.com/repair, operator: Exists}], ");

        eventually("the eviction", () -> isLeaving("patient"));

        assertThat(disruption("patient")).isEqualTo("DeletionByTaintManager");
        assertThat(isLeaving("steady")).isFalse();
    }

    @Test
    void a_pod_whose_taint_is_taken_away_in_time_stays_and_hears_of_it() {
        node("True", "example.com/repair");
        pod(
                "spared",
                "nodeName: " + node + ", tolerations: [{key: example.com/repair, operator: Exists, effect: NoExecute,"
                        + " tolerationSeconds: 3600}], ");
        String events = "/api/v1/namespaces/" + namespace
                + "/events?fieldSelector=reason=TaintManagerEviction,involvedObject.name=spared";

        // the controller need not have seen each of the taints
        eventually("the reprieve", () -> {
            api.merge("/api/v1/nodes/" + node, "{spec: {taints: null}}").expect(200);
            boolean told = !api.get(events).json().path("items").isEmpty();
            api.merge("/api/v1/nodes/" + node, "{spec: {taints: [{key: example.com/repair, effect: NoExecute}]}}")
                    .expect(200);
            return told;
        });

        assertThat(api.get(events).json().at("/items/0/message").asString()).startsWith("Cancelling deletion of Pod ");
        assertThat(isLeaving("spared")).isFalse();
    }

    @Test
    void a_pod_that_is_to_go_and_never_had_a_node_has_failed() {
        pod("unborn", "schedulerName: nobody, ");
        api.delete(pods + "/unborn").expect(200);

        eventually("its end", () -> pod("unborn").at("/status/phase").asString().equals("Failed"));
    }

    @Test
    void a_node_that_is_said_to_be_out_of_service_holds_no_pod_that_is_to_go() {
        node("False", "node.kubernetes.io/out-of-service");
        pod("stuck", "nodeName: " + node + ", tolerations: [{operator: Exists}], ");
        api.delete(pods + "/stuck").expect(200);

        eventually("its end", () -> pod("stuck").at("/status/phase").asString().equals("Failed"));
        eventually(
                "a deletion without grace",
                () -> pod("stuck").at("/metadata/deletionGracePeriodSeconds").asInt(-1) == 0);
    }
}
