package org.nakhoda.apiserver.monitoring.resourcemetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.metrics.MetricsKinds;
import org.nakhoda.apiserver.memory.MemoryStore;
import tools.jackson.databind.node.ObjectNode;

/** Rounds without a timer, by a clock that the test sets. */
class ResourceMetricsScraperTest {
    private static final ResourceType NODES = MetricsKinds.declareNode("v1");

    private final MemoryStore store = new MemoryStore();
    private final List<String> asked = new ArrayList<>();
    private final Map<String, CompletableFuture<String>> answers = new ConcurrentHashMap<>();
    private Instant now = Instant.parse("2026-11-22T12:00:00Z");
    private final ResourceMetricsScraper metrics =
            new ResourceMetricsScraper(store, this::answer, () -> now, Runnable::run, null);

    private CompletableFuture<String> answer(String node, String path, Duration limit) {
        asked.add(node + path);
        return answers.computeIfAbsent(node, name -> new CompletableFuture<>());
    }

    private void node(String name, String ready) {
        store.put(
                "",
                "nodes",
                "{'metadata':{'name':'" + name + "','labels':{'disk':'ssd'}},'status':{'conditions':["
                        + "{'type':'DiskPressure','status':'False'},{'type':'Ready','status':'" + ready + "'}]}}");
    }

    private void round(int cpuSeconds) {
        now = now.plusSeconds(10);
        answers.put(
                "quick",
                CompletableFuture.completedFuture(
                        "node_cpu_usage_seconds_total " + cpuSeconds + "\nnode_memory_working_set_bytes 2048\n"));
        metrics.round();
    }

    @Test
    void a_silent_node_delays_nobody_and_one_that_is_not_ready_is_not_asked() {
        node("broken", "True");
        node("down", "Unknown");
        node("mute", "True");
        node("quick", "True");
        answers.put("broken", CompletableFuture.failedFuture(new IOException("connection refused")));

        round(10);
        round(15);

        assertThat(asked)
                .containsExactly(
                        "broken/metrics/resource",
                        "mute/metrics/resource",
                        "quick/metrics/resource",
                        "broken/metrics/resource",
                        "mute/metrics/resource",
                        "quick/metrics/resource");
        List<ObjectNode> objects = metrics.objects().list(NODES, "");
        assertThat(objects).hasSize(1);
        assertThat(objects.get(0))
                .hasToString("{\"metadata\":{\"name\":\"quick\",\"creationTimestamp\":\"2026-11-22T12:00:20Z\","
                        + "\"labels\":{\"disk\":\"ssd\"}},\"timestamp\":\"2026-11-22T12:00:20Z\",\"window\":\"10s\","
                        + "\"usage\":{\"cpu\":\"500m\",\"memory\":\"2Ki\"}}");
    }

    @Test
    void a_large_cluster_is_scraped_once_in_three_rounds() {
        for (int number = 0; number < 1200; number++) {
            node("node-" + number, "True");
        }

        metrics.round();
        assertThat(asked).hasSizeBetween(300, 500);
        metrics.round();
        metrics.round();

        assertThat(asked).hasSize(1200).doesNotHaveDuplicates();
    }

    @Test
    void who_ceases_to_lead_forgets() {
        node("quick", "True");
        round(10);
        round(15);
        assertThat(metrics.objects().get(NODES, "", "quick")).isPresent();

        metrics.end();

        assertThat(metrics.objects().get(NODES, "", "quick")).isEmpty();
    }
}
