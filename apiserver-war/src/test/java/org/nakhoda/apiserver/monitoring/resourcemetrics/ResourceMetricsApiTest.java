package org.nakhoda.apiserver.monitoring.resourcemetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.HaApiServers;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.WatchReader;
import tools.jackson.databind.JsonNode;

/** What "kubectl top" and autoscalers find in a cluster in which nothing is installed. */
@Timeout(180)
class ResourceMetricsApiTest {
    private static final String METRICS = "/apis/metrics.k8s.io/v1beta1";
    private static final String PODS = METRICS + "/namespaces/default/pods";
    private static final String APISERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";
    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    /** One test, for the figures come after two rounds of ten seconds. */
    @Test
    void every_master_tells_what_nodes_and_pods_use_until_somebody_else_is_registered_for_it() throws Exception {
        try (MetricsNodeAgent agent = new MetricsNodeAgent();
                HaApiServers cluster = new HaApiServers()) {
            TestClient leader = cluster.node("a").admin();
            TestClient follower = cluster.node("b").admin();
            isDiscovered(leader);
            populate(leader, agent.port());
            assertThat(agent.awaitTwoRounds()).isTrue();
            while (leader.get(METRICS + "/nodes/w1").status() == 404) {
                TimeUnit.MILLISECONDS.sleep(20); // the second page is on its way
            }

            nodesAreTold(leader);
            assertThat(leader.get("/apis/metrics.k8s.io/v1/nodes/w1")
                            .expect(200)
                            .path("apiVersion")
                            .asString())
                    .isEqualTo("metrics.k8s.io/v1");
            podsAreTold(leader);
            podsAreTold(follower);
            theConsoleIsTold(leader);
            theConsoleIsTold(follower);
            whoMayNotIsRefused(cluster);
            aRegisteredServerTakesItsPlace(leader);
        }
    }

    private static void isDiscovered(TestClient client) {
        assertThat(client.get(METRICS).expect(200).path("resources"))
                .extracting(resource -> resource.path("name").asString() + " "
                        + resource.path("kind").asString() + " " + resource.path("verbs"))
                .containsExactly("nodes NodeMetrics [\"get\",\"list\"]", "pods PodMetrics [\"get\",\"list\"]");
        assertThat(client.get("/apis/metrics.k8s.io")
                        .expect(200)
                        .at("/preferredVersion/version")
                        .asString())
                .isEqualTo("v1");
        JsonNode groups = client.get("/apis", AGGREGATED).expect(200).path("items");
        JsonNode last = groups.get(groups.size() - 1);
        assertThat(last.at("/metadata/name").asString()).isEqualTo("metrics.k8s.io");
        assertThat(last.at("/versions/0/resources/0/responseKind/kind").asString())
                .isEqualTo("NodeMetrics");
        client.get(APISERVICES + "/v1beta1.metrics.k8s.io").expect(404);
    }

    private static void populate(TestClient admin, int port) {
        admin.post("/api/v1/nodes", "{metadata: {name: w1, labels: {disk: ssd}}}")
                .expect(201);
        admin.post("/api/v1/nodes", "{metadata: {name: w2}}").expect(201);
        admin.merge(
                        "/api/v1/nodes/w1/status",
                        "{status: {addresses: [{type: InternalIP, address: 127.0.0.1}], daemonEndpoints:"
                                + " {kubeletEndpoint: {Port: " + port
                                + "}}, conditions: [{type: Ready, status: 'True'}]}}")
                .expect(200);
        admin.post("/api/v1/namespaces/default/serviceaccounts", "{metadata: {name: default}}");
        for (String pod : new String[] {"web", "new"}) {
            admin.post(
                            "/api/v1/namespaces/default/pods",
                            "{metadata: {name: " + pod + ", labels: {app: " + pod + "}}, spec: {nodeName: w1,"
                                    + " containers: [{name: main, image: 'i:1'}, {name: side, image: 'i:1'}]}}")
                    .expect(201);
        }
    }

    private static void nodesAreTold(TestClient client) {
        JsonNode node = client.get(METRICS + "/nodes/w1").expect(200);
        assertThat(node.path("kind").asString()).isEqualTo("NodeMetrics");
        assertThat(node.path("apiVersion").asString()).isEqualTo("metrics.k8s.io/v1beta1");
        assertThat(node.at("/metadata/labels/disk").asString()).isEqualTo("ssd");
        assertThat(node.path("window").asString()).isEqualTo("10s");
        assertThat(node.path("timestamp").asString()).startsWith("2026-11-22T12:0");
        assertThat(node.path("usage")).hasToString("{\"cpu\":\"2\",\"memory\":\"2Mi\"}");

        JsonNode nodes = client.get(METRICS + "/nodes").expect(200);
        assertThat(nodes.path("kind").asString()).isEqualTo("NodeMetricsList");
        assertThat(nodes.path("items")).hasSize(1);
        assertThat(client.get(METRICS + "/nodes?labelSelector=disk%3Dhdd")
                        .expect(200)
                        .path("items"))
                .isEmpty();
        client.get(METRICS + "/nodes/w2").refused(404, "NotFound", "nodes.metrics.k8s.io \"w2\" not found");
        client.delete(METRICS + "/nodes/w1").refused(405, "MethodNotAllowed");
        client.get(METRICS + "/nodes?watch=true").refused(405, "MethodNotAllowed");
    }

    private static void podsAreTold(TestClient client) {
        JsonNode pod = client.get(PODS + "/web").expect(200);
        assertThat(pod.path("kind").asString()).isEqualTo("PodMetrics");
        assertThat(pod.at("/metadata/namespace").asString()).isEqualTo("default");
        assertThat(pod.path("containers"))
                .hasToString("[{\"name\":\"main\",\"usage\":{\"cpu\":\"250m\",\"memory\":\"1000Ki\"}},"
                        + "{\"name\":\"side\",\"usage\":{\"cpu\":\"100m\",\"memory\":\"2Ki\"}}]");

        assertThat(client.get(METRICS + "/pods").expect(200).path("items"))
                .extracting(item -> item.at("/metadata/name").asString())
                .containsExactly("web");
        assertThat(client.get(PODS + "?labelSelector=app%3Dweb").expect(200).path("items"))
                .hasSize(1);
        assertThat(client.get(PODS + "?labelSelector=app%3Dnew").expect(200).path("items"))
                .isEmpty();
        client.get(PODS + "/new").refused(404, "NotFound", "pods.metrics.k8s.io \"new\" not found");
        client.get(METRICS + "/pods/web").refused(404, "NotFound");
        JsonNode table = client.get(PODS, TABLE).expect(200);
        assertThat(table.path("columnDefinitions"))
                .extracting(column -> column.path("name").asString())
                .containsExactly("Name", "cpu", "memory", "Window");
        assertThat(table.at("/rows/0/cells")).hasToString("[\"web\",\"350m\",\"1002Ki\",\"10s\"]");
    }

    private static void theConsoleIsTold(TestClient client) throws InterruptedException {
        String usage = "/nakhoda/views/usage";
        Map.of(
                        "", "2.0 2097152",
                        "?node=w1", "2.0 2097152",
                        "?node=w2", "null null",
                        "?namespace=default", "0.35 1026048",
                        "?namespace=default&pod=web", "0.35 1026048",
                        "?namespace=default&labelSelector=app%3Dnew", "null null")
                .forEach((query, present) -> {
                    JsonNode hour = client.get(usage + query).expect(200);
                    assertThat(hour.at("/cpu/60") + " " + hour.at("/memory/60"))
                            .as(query)
                            .isEqualTo(present);
                    assertThat(hour.path("capacity").isNull()).isEqualTo(query.contains("namespace"));
                });
        try (WatchReader live = new WatchReader(client.watch(usage + "?watch=true"))) {
            assertThat(live.next().at("/cpu/60").asDouble()).isEqualTo(2);
        }
        client.get(usage + "?node=w3").refused(404, "NotFound", "w3");
        client.get(usage + "?pod=web").refused(400, "BadRequest", "namespace: is required");
        client.get(usage + "?node=w1&namespace=default").refused(400, "BadRequest", "node: cannot");
        assertThat(client.get("/nakhoda/views/rows?group=metrics.k8s.io&version=v1beta1&resource=pods")
                        .expect(200)
                        .at("/rows/0/cells/1")
                        .asString())
                .isEqualTo("350m");
    }

    private static void whoMayNotIsRefused(HaApiServers cluster) {
        UserInfo nobody = new UserInfo("nobody", "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of());

        new TestClient(cluster.node("a").server::handle, nobody)
                .get(PODS)
                .refused(403, "Forbidden", "pods.metrics.k8s.io", "nobody");
        new TestClient(cluster.node("b").server::handle, nobody)
                .get("/nakhoda/views/usage?namespace=default")
                .refused(403, "Forbidden", "cannot list resource \"pods\"", "nobody");
    }

    private static void aRegisteredServerTakesItsPlace(TestClient admin) {
        admin.post(
                        APISERVICES,
                        "{metadata: {name: v1beta1.metrics.k8s.io}, spec: {group: metrics.k8s.io, version: v1beta1,"
                                + " groupPriorityMinimum: 100, versionPriority: 100, insecureSkipTLSVerify: true,"
                                + " service: {namespace: kube-system, name: metrics-server}}}")
                .expect(201);
        // nobody is behind it yet
        admin.get(METRICS + "/nodes").refused(503, "ServiceUnavailable");

        admin.delete(APISERVICES + "/v1beta1.metrics.k8s.io").expect(200);
        assertThat(admin.get(METRICS + "/nodes").expect(200).path("items")).hasSize(1);
    }
}
