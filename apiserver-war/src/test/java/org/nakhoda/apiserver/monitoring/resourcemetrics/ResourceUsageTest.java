package org.nakhoda.apiserver.monitoring.resourcemetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceUsageTest {
    private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

    private static ResourceUsage usage(Duration window, Duration cpu, long bytes) {
        return ResourceUsage.between(
                new UsageSample(NOON, Duration.ofHours(1), 5, Instant.EPOCH),
                new UsageSample(NOON.plus(window), Duration.ofHours(1).plus(cpu), bytes, Instant.EPOCH));
    }

    @Test
    void cpu_is_a_rate_and_memory_is_what_there_was_last() {
        ResourceUsage usage = usage(Duration.ofSeconds(10), Duration.ofNanos(1_234_560), 1000 * 1024);

        assertThat(usage.json()).hasToString("{\"cpu\":\"123456n\",\"memory\":\"1000Ki\"}");
        assertThat(usage.time()).isEqualTo(NOON.plusSeconds(10));
    }

    @Test
    void quantities_are_written_as_short_as_kubernetes_writes_them() {
        assertThat(usage(Duration.ofSeconds(10), Duration.ofSeconds(25), 1 << 20)
                        .json())
                .hasToString("{\"cpu\":\"2500m\",\"memory\":\"1Mi\"}");
        assertThat(usage(Duration.ofSeconds(10), Duration.ZERO, 1000).json())
                .hasToString("{\"cpu\":\"0\",\"memory\":\"1k\"}");
    }

    @ParameterizedTest
    @CsvSource({"10000, 10s", "10062, 10.062s", "500, 0.5s", "60000, 1m0s", "3661500, 1h1m1.5s"})
    void the_window_is_written_as_go_reads_it(long millis, String text) {
        assertThat(usage(Duration.ofMillis(millis), Duration.ZERO, 1).windowText())
                .isEqualTo(text);
    }
}
