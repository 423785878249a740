package org.nakhoda.apiserver.monitoring.resourcemetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ResourceMetricsCacheTest {
    private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");
    private static final PodName WEB = new PodName("shop", "web");

    private final ResourceMetricsCache measurements = new ResourceMetricsCache();

    /** A sample of a container that began an hour before noon. */
    private static UsageSample sample(int second, int cpuSeconds) {
        return sample(second, cpuSeconds, NOON.minusSeconds(3600));
    }

    private static UsageSample sample(int second, int cpuSeconds, Instant started) {
        return new UsageSample(NOON.plusSeconds(second), Duration.ofSeconds(cpuSeconds), 4096, started);
    }

    private void learn(int second, Map<String, UsageSample> containers) {
        measurements.learn(
                "n1",
                new AgentResourceMetrics(
                        Optional.of(sample(second, second * 2)), Map.of(WEB, new HashMap<>(containers))),
                NOON.plusSeconds(second));
    }

    private Optional<Map<String, ResourceUsage>> web(int second) {
        return measurements.pod("n1", WEB, NOON.plusSeconds(second));
    }

    @Test
    void the_second_sample_makes_a_figure_and_the_newest_two_count() {
        learn(0, Map.of("main", sample(0, 100)));
        assertThat(web(0)).isEmpty();
        assertThat(measurements.node("n1", NOON)).isEmpty();

        learn(10, Map.of("main", sample(10, 105)));
        assertThat(web(10).orElseThrow().get("main").cpu()).hasToString("500m");
        assertThat(measurements.node("n1", NOON.plusSeconds(10)).orElseThrow().cpu())
                .hasToString("2");

        learn(20, Map.of("main", sample(20, 106)));
        assertThat(web(20).orElseThrow().get("main").cpu()).hasToString("100m");
    }

    @Test
    void an_agent_that_repeats_itself_takes_no_figure_away() {
        learn(0, Map.of("main", sample(0, 100)));
        learn(10, Map.of("main", sample(10, 105)));
        learn(20, Map.of("main", sample(10, 105)));

        assertThat(web(20).orElseThrow().get("main").cpu()).hasToString("500m");
    }

    @Test
    void a_container_that_started_again_begins_anew_even_if_it_has_used_more() {
        learn(0, Map.of("main", sample(0, 1)));
        learn(10, Map.of("main", sample(10, 2)));
        learn(20, Map.of("main", sample(20, 9, NOON.plusSeconds(12))));
        assertThat(web(20)).isEmpty();

        learn(30, Map.of("main", sample(30, 10, NOON.plusSeconds(12))));
        assertThat(web(30).orElseThrow().get("main").cpu()).hasToString("100m");

        learn(40, Map.of("main", sample(40, 0, NOON.plusSeconds(12))));
        assertThat(web(40)).as("CPU time that went back").isEmpty();
    }

    @Test
    void a_pod_has_figures_once_all_its_containers_have() {
        learn(0, Map.of("main", sample(0, 100)));
        learn(10, Map.of("main", sample(10, 105), "side", sample(10, 1)));
        assertThat(web(10)).isEmpty();

        learn(20, Map.of("main", sample(20, 110), "side", sample(20, 2)));
        assertThat(web(20).orElseThrow()).containsOnlyKeys("main", "side");

        learn(30, Map.of("main", sample(30, 110)));
        assertThat(web(30).orElseThrow()).containsOnlyKeys("main");
    }

    @Test
    void what_a_silent_or_removed_node_said_is_no_figure_any_more() {
        learn(0, Map.of("main", sample(0, 100)));
        learn(10, Map.of("main", sample(10, 105)));

        assertThat(web(49)).isPresent();
        assertThat(web(50)).isEmpty();
        assertThat(measurements.node("n1", NOON.plusSeconds(50))).isEmpty();
        measurements.retain(List.of("n2"));
        assertThat(web(10)).isEmpty();
        assertThat(measurements.pod("", WEB, NOON)).isEmpty();
    }
}
