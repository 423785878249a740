package org.nakhoda.node.stats;

import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.nakhoda.node.activity.DurationHistogram;
import org.nakhoda.node.probe.ProbeCounters.Count;
import org.nakhoda.node.probe.ProbeCounters.Subject;

/** {@code /metrics/probes}: what the probes of each container have found, and how long the successful ones took. */
final class ProbeMetrics {
    private ProbeMetrics() {}

    /** @param started when the agent was */
    static String of(Map<Subject, Count> counts, Instant started) {
        PrometheusText text = new PrometheusText();
        text.gauge("process_start_time_seconds", "[ALPHA] Start time of the process since unix epoch in seconds.")
                .sample(Labels.EMPTY, started.toEpochMilli() / 1000.0);
        Map<Labels, DurationHistogram> durations = new HashMap<>();
        counts.forEach((subject, count) -> {
            if (count.successful() > 0) {
                durations.put(labels(subject), count.times());
            }
        });
        text.histogram("prober_probe_duration_seconds", "[ALPHA] Duration in seconds for a probe response.", durations);
        PrometheusText.Family results = text.counter(
                "prober_probe_total",
                "[BETA] Cumulative number of a liveness, readiness or startup probe for a container by result.");
        for (Map.Entry<Subject, Count> entry : counts.entrySet()) {
            Labels labels =
                    labels(entry.getKey()).add("pod_uid", entry.getKey().pod().uid());
            result(results, labels, "successful", entry.getValue().successful());
            result(results, labels, "failed", entry.getValue().failed());
        }
        return text.toString();
    }

    private static Labels labels(Subject subject) {
        return Labels.of(
                "container",
                subject.container(),
                "namespace",
                subject.pod().namespace(),
                "pod",
                subject.pod().name(),
                "probe_type",
                subject.type());
    }

    private static void result(PrometheusText.Family family, Labels labels, String result, long count) {
        if (count > 0) {
            family.sample(labels.add("result", result), count);
        }
    }
}
