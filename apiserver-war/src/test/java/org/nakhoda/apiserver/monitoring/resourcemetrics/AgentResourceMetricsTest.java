package org.nakhoda.apiserver.monitoring.resourcemetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AgentResourceMetricsTest {
    private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

    @Test
    void an_agents_page_tells_of_the_node_and_of_each_container() {
        AgentResourceMetrics report = AgentResourceMetrics.of("""
                # HELP node_cpu_usage_seconds_total [STABLE] Cumulative cpu time consumed by the node in core-seconds
                # TYPE node_cpu_usage_seconds_total counter
                node_cpu_usage_seconds_total 7.5 1795348799000
                node_memory_working_set_bytes 1024.0 1795348799000
                node_swap_usage_bytes 5 1795348799000
                container_cpu_usage_seconds_total{container="main",namespace="shop",pod="web"} 1.5 1795348798000
                container_memory_working_set_bytes{container="main",namespace="shop",pod="web"} 100.0 1795348798500
                container_start_time_seconds{container="main",namespace="shop",pod="web"} 1.79534874E9 1795348740000
                pod_cpu_usage_seconds_total{namespace="shop",pod="web"} 2.0 1795348800000
                resource_scrape_error 0
                """, NOON);

        assertThat(report.node())
                .contains(new UsageSample(NOON.minusSeconds(1), Duration.ofMillis(7500), 1024, Instant.EPOCH));
        assertThat(report.pods())
                .isEqualTo(Map.of(
                        new PodName("shop", "web"),
                        Map.of(
                                "main",
                                new UsageSample(
                                        NOON.minusSeconds(2), Duration.ofMillis(1500), 100, NOON.minusSeconds(60)))));
    }

    @Test
    void a_container_that_does_not_run_or_is_told_of_by_halves_is_left_out() {
        AgentResourceMetrics report = AgentResourceMetrics.of("""
                node_cpu_usage_seconds_total 7.5
                container_cpu_usage_seconds_total{container="ended",namespace="shop",pod="web"} 1.5
                container_memory_working_set_bytes{container="ended",namespace="shop",pod="web"} 0
                container_memory_working_set_bytes{container="odd",namespace="shop",pod="web"} 9
                container_cpu_usage_seconds_total{container="main",namespace="shop",pod="db"} 1
                container_memory_working_set_bytes{container="main",namespace="shop",pod="db"} 9
                """, NOON);

        assertThat(report.node()).isEmpty();
        assertThat(report.pods())
                .isEqualTo(Map.of(
                        new PodName("shop", "db"),
                        Map.of("main", new UsageSample(NOON, Duration.ofSeconds(1), 9, Instant.EPOCH))));
    }

    @Test
    void nonsense_is_no_report_and_no_fault() {
        assertThat(AgentResourceMetrics.of("<html>\nno such page", NOON))
                .isEqualTo(new AgentResourceMetrics(Optional.empty(), Map.of()));
        assertThat(AgentResourceMetrics.of(
                                "node_cpu_usage_seconds_total 1e300\nnode_memory_working_set_bytes 1e300", NOON)
                        .node())
                .contains(new UsageSample(NOON, Duration.ofSeconds(9_000_000_000L), Long.MAX_VALUE, Instant.EPOCH));
    }
}
