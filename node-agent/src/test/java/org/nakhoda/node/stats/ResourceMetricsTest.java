package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.cri.v1.ContainerAttributes;
import org.nakhoda.node.cri.v1.ContainerStats;
import org.nakhoda.node.cri.v1.CpuUsage;
import org.nakhoda.node.cri.v1.MemoryUsage;
import org.nakhoda.node.cri.v1.UInt64Value;
import org.nakhoda.node.runtime.RuntimeLabels;

class ResourceMetricsTest {
    private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

    private static ContainerStats stats(String id, String name, long nanos, long bytes) {
        long time = NOON.toEpochMilli() * 1_000_000;
        return ContainerStats.newBuilder()
                .setAttributes(ContainerAttributes.newBuilder()
                        .setId(id)
                        .putLabels(RuntimeLabels.CONTAINER_NAME, name)
                        .putLabels(RuntimeLabels.POD_NAME, "web")
                        .putLabels(RuntimeLabels.POD_NAMESPACE, "shop"))
                .setCpu(CpuUsage.newBuilder()
                        .setTimestamp(time)
                        .setUsageCoreNanoSeconds(UInt64Value.newBuilder().setValue(nanos)))
                .setMemory(MemoryUsage.newBuilder()
                        .setTimestamp(time)
                        .setWorkingSetBytes(UInt64Value.newBuilder().setValue(bytes)))
                .build();
    }

    @Test
    void everyFigureHasItsTimeAndPodsAreTheSumOfTheirContainers() {
        String text = ResourceMetrics.of(
                new ResourceMetrics.Node(7.5, 1024),
                List.of(stats("1", "main", 1_500_000_000L, 100), stats("2", "side", 500_000_000L, 20)),
                Map.of("1", NOON.minusSeconds(60)),
                NOON);

        assertThat(text.lines())
                .contains(
                        "node_cpu_usage_seconds_total 7.5 1795348800000",
                        "container_cpu_usage_seconds_total{container=\"main\",namespace=\"shop\",pod=\"web\"} 1.5 1795348800000",
                        "container_start_time_seconds{container=\"main\",namespace=\"shop\",pod=\"web\"} 1.79534874E9 1795348740000",
                        "pod_cpu_usage_seconds_total{namespace=\"shop\",pod=\"web\"} 2.0 1795348800000",
                        "pod_memory_working_set_bytes{namespace=\"shop\",pod=\"web\"} 120.0 1795348800000",
                        "resource_scrape_error 0.0");
    }
}
