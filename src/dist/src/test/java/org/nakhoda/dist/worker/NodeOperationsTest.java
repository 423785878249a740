package org.nakhoda.dist.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.dist.masters.StubHttpsServer;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.JoinApiClient;

class NodeOperationsTest {
    private static final String READY = "{\"type\": \"Ready\", \"status\": \"True\"}";
    private static final String PODS_OF_W1 = "GET /api/v1/pods?fieldSelector=spec.nodeName%3Dw1";
    private static final String WEB = "/api/v1/namespaces/shop/pods/web";

    @TempDir
    private Path directory;

    private final ProgressReporter progress =
            new ProgressReporter(new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8), false);
    private StubHttpsServer server;
    private NodeOperations nodes;

    @BeforeEach
    void aMasterAndAWorker() throws Exception {
        server = new StubHttpsServer(directory);
        nodes = new NodeOperations(JoinApiClient.asAdministrator(server.uri(), server.pki()), Set.of("m1"));
        String w1 = node("w1", READY);
        server.says("GET /api/v1/nodes", 200, "{\"items\": [" + node("m1", READY) + "," + w1 + "]}")
                .says("GET /api/v1/nodes/w1", 200, w1)
                .says("PUT /api/v1/nodes/w1", 200, w1)
                .says("DELETE /api/v1/nodes/w1", 200, "{}")
                .says(PODS_OF_W1, 200, pods(web("ReplicaSet"), pod("agent", "DaemonSet")))
                .says("GET /api/v1/pods", 200, pods(web("ReplicaSet"), pod("agent", "DaemonSet")));
    }

    @AfterEach
    void stop() {
        server.close();
        progress.close();
    }

    private static String node(String name, String condition) {
        return "{\"metadata\": {\"name\": \"" + name + "\"}, \"spec\": {}, \"status\": {\"conditions\": [" + condition
                + "], \"addresses\": [{\"type\": \"InternalIP\", \"address\": \"10.0.0.7\"}]}}";
    }

    private static String pods(String... pods) {
        return "{\"items\": [" + String.join(",", pods) + "]}";
    }

    private static String web(String owner) {
        return pod("web", owner);
    }

    private static String pod(String name, String owner) {
        String owners = owner.isEmpty() ? "" : "{\"kind\": \"" + owner + "\", \"controller\": true}";
        return "{\"metadata\": {\"namespace\": \"shop\", \"name\": \"" + name + "\", \"uid\": \"1\","
                + " \"ownerReferences\": [" + owners + "]}, \"spec\": {\"nodeName\": \"w1\"}, \"status\": {\"phase\":"
                + " \"Running\"}}";
    }

    @Test
    void theTableTellsWhoIsThereAndHowMuchRunsThere() throws Exception {
        assertThat(nodes.table().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "NAME ROLE STATE PODS ADDRESS", "m1 master ready 0 10.0.0.7", "w1 worker ready 2 10.0.0.7");
        assertThat(nodes.podTable("w1")).contains("shop/web", "shop/agent");
    }

    @Test
    void aDrainedNodeIsClosedFirstAndItsPodsGoWhenTheirBudgetLetsThem() throws Exception {
        server.says("GET " + WEB, 200, web("ReplicaSet"))
                .says("GET " + WEB, 200, web("ReplicaSet"))
                .says("GET " + WEB, 404, StubHttpsServer.status("gone"))
                .says("POST " + WEB + "/eviction", 429, StubHttpsServer.status("the budget shop/web needs 2 pods"))
                .says("POST " + WEB + "/eviction", 201, "{}");

        nodes.drain("w1", false, progress);

        assertThat(server.askedFor())
                .containsSubsequence(
                        "PUT /api/v1/nodes/w1", "POST " + WEB + "/eviction", "POST " + WEB + "/eviction", "GET " + WEB)
                .noneMatch(asked -> asked.contains("pods/agent"));
        String closed = server.asked().stream()
                .filter(asked -> asked.what().startsWith("PUT"))
                .findFirst()
                .orElseThrow()
                .body();
        assertThat(Json.parse(closed).at("/spec/unschedulable").asBoolean()).isTrue();
    }

    @Test
    void aBudgetThatNeverLetsAPodGoIsNamedInTheEnd() {
        server.says("GET " + WEB, 200, web("ReplicaSet"))
                .says("POST " + WEB + "/eviction", 429, StubHttpsServer.status("the budget shop/web needs 2 pods"));

        assertThatThrownBy(() -> new NodeDrainer(nodes, progress, Duration.ZERO).run("w1", false))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("shop/web: the budget shop/web needs 2 pods");
    }

    @Test
    void aPodThatNothingMakesAnewIsLostOnlyByForce() throws Exception {
        server.saysInstead(PODS_OF_W1, 200, pods(web(""))).says("GET " + WEB, 404, StubHttpsServer.status("gone"));

        assertThatThrownBy(() -> nodes.drain("w1", false, progress))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("shop/web")
                .hasMessageContaining("--force");
        assertThat(server.askedFor()).noneMatch(asked -> asked.startsWith("PUT"));

        nodes.drain("w1", true, progress);
    }

    @Test
    void aWorkerIsRemovedAfterItsPodsHaveLeft() throws Exception {
        server.says("GET " + WEB, 404, StubHttpsServer.status("gone")).says("POST " + RevocationKind.PATH, 201, "{}");

        nodes.remove("w1", false, progress);

        assertThat(server.askedFor())
                .containsSubsequence("GET " + WEB, "POST " + RevocationKind.PATH, "DELETE /api/v1/nodes/w1");
        assertThat(server.asked()).anyMatch(asked -> asked.body().contains("\"user\":\"system:node:w1\""));
    }

    @Test
    void aDeadWorkerIsRemovedWithoutBeingAsked() throws Exception {
        server.saysInstead("GET /api/v1/nodes/w1", 200, node("w1", "{\"type\": \"Ready\", \"status\": \"Unknown\"}"));

        nodes.remove("w1", false, progress);

        assertThat(server.askedFor()).endsWith("DELETE /api/v1/nodes/w1").noneMatch(asked -> asked.startsWith("PUT"));
    }

    @Test
    void aMasterIsNotRemovedAsIfItWereAWorker() {
        assertThatThrownBy(() -> nodes.remove("m1", true, progress))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("nakhoda masters remove m1");
        assertThat(server.askedFor()).isEmpty();
    }
}
