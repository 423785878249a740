package org.nakhoda.node.stats;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.nakhoda.node.probe.ProbeCounters.Count;
import org.nakhoda.node.probe.ProbeCounters.Subject;

/** {@code /metrics/probes}: what the probes of each container have found, and how long the successful ones took. */
final class ProbeMetrics {
    private ProbeMetrics() {}

    /** @param started when the agent was */
    static String of(Map<Subject, Count> counts, Instant started) {
        List<Map.Entry<Subject, Count>> sorted = counts.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().toString()))
                .toList();
        PrometheusText text = new PrometheusText();
        text.gauge("process_start_time_seconds", "[ALPHA] Start time of the process since unix epoch in seconds.")
                .sample(MetricLabels.NONE, started.toEpochMilli() / 1000.0);
        PrometheusText.Family durations =
                text.histogram("prober_probe_duration_seconds", "[ALPHA] Duration in seconds for a probe response.");
        for (Map.Entry<Subject, Count> entry : sorted) {
            if (entry.getValue().successful() > 0) {
                durations.samples(labels(entry.getKey()), entry.getValue().times());
            }
        }
        PrometheusText.Family results = text.counter(
                "prober_probe_total",
                "[BETA] Cumulative number of a liveness, readiness or startup probe for a container by result.");
        for (Map.Entry<Subject, Count> entry : sorted) {
            MetricLabels labels =
                    labels(entry.getKey()).with("pod_uid", entry.getKey().pod().uid());
            result(results, labels, "successful", entry.getValue().successful());
            result(results, labels, "failed", entry.getValue().failed());
        }
        return text.toString();
    }

    private static MetricLabels labels(Subject subject) {
        return MetricLabels.NONE
                .with("container", subject.container())
                .with("namespace", subject.pod().namespace())
                .with("pod", subject.pod().name())
                .with("probe_type", subject.type());
    }

    private static void result(PrometheusText.Family family, MetricLabels labels, String result, long count) {
        if (count > 0) {
            family.sample(labels.with("result", result), count);
        }
    }
}
