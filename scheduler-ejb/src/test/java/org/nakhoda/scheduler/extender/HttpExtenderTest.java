package org.nakhoda.scheduler.extender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.scheduler.SchedulerTestHarness.on;
import static org.nakhoda.scheduler.SchedulerTestHarness.requests;
import static org.nakhoda.scheduler.SchedulerTestHarness.spec;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.pki.ClusterPki;
import org.nakhoda.scheduler.SchedulerTestHarness;
import tools.jackson.databind.JsonNode;

/** With a real server on loopback, which answers as it is told. */
class HttpExtenderTest {
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final Map<String, JsonNode> questions = new ConcurrentHashMap<>();
    private HttpServer server;

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/x/", exchange -> {
            String verb = exchange.getRequestURI().getPath().substring("/x/".length());
            questions.put(verb, Json.parse(exchange.getRequestBody().readAllBytes()));
            byte[] answer = Json.bytes(Yaml.parse(answers.getOrDefault(verb, "{}")));
            exchange.sendResponseHeaders(answers.containsKey(verb) ? 200 : 500, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private SchedulerTestHarness stage(String extender) {
        return new SchedulerTestHarness("extenders: [{urlPrefix: 'http://127.0.0.1:%d/x/', %s}]"
                        .formatted(server.getAddress().getPort(), extender))
                .node("a")
                .node("b")
                .node("c");
    }

    @Test
    void it_filters_and_ranks_what_the_plugins_have_left() {
        answers.put(
                "filter",
                "{nodes: {items: [{metadata: {name: b}}, {metadata: {name: c}}]}, failedNodes: {a: too warm}}");
        answers.put("rank", "[{Host: c, Score: 3}]");

        SchedulerTestHarness stage =
                stage("filterVerb: filter, prioritizeVerb: rank, weight: 2").pod("p");

        assertThat(stage.where("p")).isEqualTo("c");
        assertThat(stage.placed("p").candidates().get(0).scores()).containsValue(60L);
        assertThat(questions.get("filter").at("/Pod/spec/containers/0/image").asString())
                .isEqualTo("app");
        assertThat(questions.get("rank").at("/Nodes/items")).hasSize(2);
    }

    @Test
    void its_reasons_are_counted_and_any_change_asks_it_again() {
        answers.put(
                "filter",
                "{NodeNames: [], FailedNodes: {a: too warm, b: too warm}, FailedAndUnresolvableNodes: {c: too old}}");
        SchedulerTestHarness stage =
                stage("filterVerb: filter, nodeCacheCapable: true").pod("p");
        assertThat(stage.why("p"))
                .startsWith("0/3 nodes are available: 1 too old, 2 too warm.")
                .contains("1 Preemption is not helpful");

        answers.put("filter", "{NodeNames: [b]}");

        assertThat(stage.pod("other", on("a")).where("p")).isEqualTo("b");
        assertThat(questions.get("filter").path("NodeNames")).hasSize(3);
    }

    @Test
    void the_key_that_the_scheduler_shows_it_may_be_of_an_elliptic_curve(@TempDir Path pki) throws Exception {
        new ClusterPki(pki, Clock.systemUTC())
                .prepare(
                        Settings.of(Map.of("data-dir", pki.toString(), "node-name", "m", "node-address", "127.0.0.1")));
        answers.put("filter", "{NodeNames: [b]}");

        SchedulerTestHarness stage =
                stage("filterVerb: filter, nodeCacheCapable: true, tlsConfig: {certFile: %s, keyFile: %s}"
                        .formatted(pki.resolve("scheduler.crt"), pki.resolve("scheduler.key")));

        assertThat(stage.pod("p").where("p")).isEqualTo("b");
    }

    @Test
    void one_that_fails_keeps_pods_waiting_unless_it_may_be_ignored() {
        assertThat(stage("filterVerb: filter").pod("p").why("p")).endsWith("/x/filter failed: HTTP status 500");
        assertThat(stage("filterVerb: filter, ignorable: true").pod("p").where("p"))
                .isEqualTo("a");
    }

    @Test
    void it_binds_the_pods_that_ask_for_its_resource_and_hears_of_no_others() {
        answers.put("bind", "{}");
        SchedulerTestHarness stage =
                stage("bindVerb: bind, managedResources: [{name: example.com/card, ignoredByScheduler: true}]");

        stage.pod("theirs", requests("example.com/card: 1")).pod("ours");

        assertThat(questions.get("bind"))
                .isEqualTo(Yaml.parse("{PodName: theirs, PodNamespace: default, PodUID: uid-theirs, Node: a}"));
        assertThat(stage.where("ours")).isEqualTo("b");
    }

    @Test
    void it_has_a_say_about_victims() {
        answers.put("preempt", "{NodeNameToMetaVictims: {c: {Pods: [{UID: uid-on-c}]}}}");
        SchedulerTestHarness stage = stage("preemptVerb: preempt");
        stage.nodes.keySet().forEach(node -> stage.pod("on-" + node, on(node), requests("cpu: 4")));

        stage.pod("urgent", spec("priority: 1"), requests("cpu: 1"));

        assertThat(stage.victims).containsExactly("on-c");
        assertThat(questions.get("preempt").path("NodeNameToVictims")).hasSize(3);
    }

    @Test
    void an_oversized_response_is_a_failure() {
        server.createContext("/x/large", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(new byte[5 << 20]);
            }
        });

        assertThat(stage("filterVerb: large").pod("p").why("p")).contains("longer than");
    }
}
