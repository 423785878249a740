package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.activity.DurationHistogram;
import org.nakhoda.node.probe.ProbeCounters;
import org.nakhoda.node.probe.ProbeCounters.Subject;
import org.nakhoda.node.runtime.PodIdentity;

class ProbeMetricsTest {
    private static final String LABELS = "container=\"web\",namespace=\"shop\",pod=\"cart\",probe_type=\"Liveness\"";
    private static final String WITH_UID = LABELS.replace(",probe_type", ",pod_uid=\"u1\",probe_type");

    @Test
    void resultsAreToldByPodAndTimesAsAHistogram() {
        DurationHistogram times =
                DurationHistogram.USUAL.and(Duration.ofMillis(20)).and(Duration.ofMillis(2480));
        Subject subject = new Subject(new PodIdentity("shop", "cart", "u1"), "web", "Liveness");

        String text = ProbeMetrics.of(Map.of(subject, new ProbeCounters.Count(2, 1, times)), Instant.ofEpochSecond(77));

        assertThat(text.lines())
                .contains(
                        "process_start_time_seconds 77.0",
                        "# TYPE prober_probe_duration_seconds histogram",
                        "prober_probe_duration_seconds_bucket{" + LABELS + ",le=\"0.025\"} 1",
                        "prober_probe_duration_seconds_bucket{" + LABELS + ",le=\"10\"} 2",
                        "prober_probe_duration_seconds_bucket{" + LABELS + ",le=\"+Inf\"} 2",
                        "prober_probe_duration_seconds_sum{" + LABELS + "} 2.5",
                        "prober_probe_duration_seconds_count{" + LABELS + "} 2",
                        "# TYPE prober_probe_total counter",
                        "prober_probe_total{" + WITH_UID + ",result=\"successful\"} 2.0",
                        "prober_probe_total{" + WITH_UID + ",result=\"failed\"} 1.0");
    }
}
