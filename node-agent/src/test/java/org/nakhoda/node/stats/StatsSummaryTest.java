package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

class StatsSummaryTest {
    private static final FileSystemStats.Disk DISK = new FileSystemStats.Disk("/dev/vda1", 10_000, 4000, 3000, 100, 60);
    private static final StorageStats STORAGE = new StorageStats(
            Optional.of(DISK),
            Optional.of(new StorageStats.Images(DISK, new DiskUsage(2500, 20))),
            Map.of("main", new DiskUsage(100, 4)),
            Map.of("main", new DiskUsage(30, 1)),
            Map.of(
                    "7",
                    List.of(
                            new VolumeUsage("cache", Optional.empty(), DISK, new DiskUsage(500, 5), true),
                            new VolumeUsage("data", Optional.of("web-data"), DISK, new DiskUsage(6000, 40), false))),
            Map.of("7", new DiskUsage(7, 2)));

    @TempDir
    private Path folder;

    private RecordedNode node;
    private final CpuUsageRateTracker rates = new CpuUsageRateTracker();

    @BeforeEach
    void record() throws IOException {
        node = new RecordedNode(folder);
        rates.sample(node.meter().cpuNanos(), RecordedNode.NOON.minusSeconds(10));
        node.worked("/", 95_000_000);
        node.worked(RecordedNode.POD + "/main", 9_000_000);
        rates.sample(node.meter().cpuNanos(), RecordedNode.NOON);
    }

    private JsonNode summary(Optional<StorageStats> storage) {
        return Json.parse(StatsSummary.of(
                        "worker-1",
                        new StatsSummary.Processes(32_768, 210),
                        node.measure(RecordedNode.pod()),
                        rates,
                        storage)
                .toString());
    }

    @Test
    void theNodeTellsWhatItUsesAndHasLeft() {
        JsonNode told = summary(Optional.of(STORAGE)).path("node");

        assertThat(told.path("nodeName").asString()).isEqualTo("worker-1");
        assertThat(told.path("startTime").asString()).isEqualTo("2026-11-21T12:00:00Z");
        assertThat(told.path("cpu")).isEqualTo(Json.parse("""
                        {"time": "2026-11-22T12:00:00Z", "usageNanoCores": 500000000,
                         "usageCoreNanoSeconds": 95000000000}"""));
        assertThat(told.path("memory")).isEqualTo(Json.parse("""
                        {"time": "2026-11-22T12:00:00Z", "availableBytes": 740000, "usageBytes": 300000,
                         "workingSetBytes": 260000, "rssBytes": 200000, "pageFaults": 77, "majorPageFaults": 1}"""));
        assertThat(told.path("network").path("name").asString()).isEqualTo("eth0");
        assertThat(told.path("network").path("interfaces").size()).isEqualTo(1);
        assertThat(told.path("fs").path("usedBytes").asLong()).isEqualTo(6000);
        assertThat(told.path("runtime").path("imageFs").path("usedBytes").asLong())
                .isEqualTo(2500);
        assertThat(told.path("rlimit").path("maxpid").asLong()).isEqualTo(32_768);
        assertThat(told.path("systemContainers").path(0).path("name").asString())
                .isEqualTo("pods");
    }

    @Test
    void aPodTellsItsOwnUseAndThatOfEachContainer() {
        JsonNode pod = summary(Optional.of(STORAGE)).path("pods").path(0);

        assertThat(pod.path("podRef"))
                .isEqualTo(Json.parse("{\"name\": \"web\", \"namespace\": \"shop\", \"uid\": \"7\"}"));
        assertThat(pod.path("memory").path("availableBytes").asLong()).isEqualTo(320_000);
        assertThat(pod.path("network").path("rxBytes").asLong()).isEqualTo(300);
        assertThat(pod.path("process_stats").path("process_count").asLong()).isEqualTo(1);
        JsonNode container = pod.path("containers").path(0);
        assertThat(container.path("name").asString()).isEqualTo("server");
        assertThat(container.path("cpu").path("usageNanoCores").asLong()).isEqualTo(200_000_000);
        assertThat(container.path("rootfs").path("usedBytes").asLong()).isEqualTo(100);
        assertThat(container.path("logs").path("usedBytes").asLong()).isEqualTo(30);
    }

    @Test
    void aPodsShareOfTheDiskIsAllButItsClaims() {
        JsonNode pod = summary(Optional.of(STORAGE)).path("pods").path(0);

        assertThat(pod.path("ephemeral-storage").path("usedBytes").asLong()).isEqualTo(637);
        assertThat(pod.path("volume").path(1).path("pvcRef"))
                .isEqualTo(Json.parse("{\"name\": \"web-data\", \"namespace\": \"shop\"}"));
    }

    @Test
    void whoAsksForProcessorsAndMemoryGetsNothingElse() {
        JsonNode told = summary(Optional.empty());

        assertThat(told.path("node").propertyNames())
                .containsExactlyInAnyOrder("nodeName", "systemContainers", "startTime", "cpu", "memory", "swap");
        assertThat(told.path("pods").path(0).propertyNames())
                .containsExactlyInAnyOrder("podRef", "containers", "startTime", "cpu", "memory", "swap");
        assertThat(told.path("pods").path(0).path("containers").path(0).propertyNames())
                .containsExactlyInAnyOrder("name", "startTime", "cpu", "memory", "swap");
    }
}
