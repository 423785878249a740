package org.nakhoda.node.stats;

import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.node.cri.v1.ContainerStats;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.stats.PrometheusText.Family;

/** {@code /metrics/resource}: the few figures, each with its time, from which metrics-server and autoscalers work. */
final class ResourceMetrics {
    private static final double NANOS = 1e9;

    /** What the machine has used as a whole. */
    record Node(double cpuSeconds, long workingSetBytes) {}

    /** The sum of a pod's containers, with the newest of their timestamps. */
    private record PodTotal(double cpuSeconds, long workingSetBytes, long timestampMillis) {
        PodTotal plus(PodTotal other) {
            return new PodTotal(
                    cpuSeconds + other.cpuSeconds,
                    workingSetBytes + other.workingSetBytes,
                    Math.max(timestampMillis, other.timestampMillis));
        }
    }

    private ResourceMetrics() {}

    /** @param starts the start times of running containers, by container id */
    static String of(Node node, List<ContainerStats> containers, Map<String, Instant> starts, Instant now) {
        PrometheusText text = new PrometheusText();
        text.counter(
                        "node_cpu_usage_seconds_total",
                        "[STABLE] Cumulative cpu time consumed by the node in core-seconds")
                .sample(Labels.EMPTY, node.cpuSeconds(), now.toEpochMilli());
        text.gauge("node_memory_working_set_bytes", "[STABLE] Current working set of the node in bytes")
                .sample(Labels.EMPTY, (double) node.workingSetBytes(), now.toEpochMilli());
        containers(text, containers, starts);
        pods(text, containers);
        text.gauge(
                        "resource_scrape_error",
                        "[STABLE] 1 if there was an error while getting container metrics, 0 otherwise")
                .sample(Labels.EMPTY, 0);
        return text.toString();
    }

    private static void containers(PrometheusText text, List<ContainerStats> containers, Map<String, Instant> starts) {
        Family cpu = text.counter(
                "container_cpu_usage_seconds_total",
                "[STABLE] Cumulative cpu time consumed by the container in core-seconds");
        Family memory = text.gauge(
                "container_memory_working_set_bytes", "[STABLE] Current working set of the container in bytes");
        Family started = text.gauge(
                "container_start_time_seconds", "[STABLE] Start time of the container since unix epoch in seconds");
        for (ContainerStats stats : containers) {
            Labels labels = containerLabels(stats);
            cpu.sample(labels, cpuSeconds(stats), millis(stats.getCpu().getTimestamp()));
            memory.sample(
                    labels,
                    (double) workingSetBytes(stats),
                    millis(stats.getMemory().getTimestamp()));
            Instant start = starts.get(stats.getAttributes().getId());
            if (start != null) {
                started.sample(labels, start.toEpochMilli() / 1000.0, start.toEpochMilli());
            }
        }
    }

    private static void pods(PrometheusText text, List<ContainerStats> containers) {
        Map<Labels, PodTotal> pods = new HashMap<>();
        for (ContainerStats stats : containers) {
            pods.merge(
                    podLabels(stats),
                    new PodTotal(
                            cpuSeconds(stats),
                            workingSetBytes(stats),
                            millis(stats.getCpu().getTimestamp())),
                    PodTotal::plus);
        }
        Family cpu = text.counter(
                "pod_cpu_usage_seconds_total", "[STABLE] Cumulative cpu time consumed by the pod in core-seconds");
        Family memory = text.gauge("pod_memory_working_set_bytes", "[STABLE] Current working set of the pod in bytes");
        pods.forEach((labels, pod) -> {
            cpu.sample(labels, pod.cpuSeconds, pod.timestampMillis);
            memory.sample(labels, (double) pod.workingSetBytes, pod.timestampMillis);
        });
    }

    static Labels containerLabels(ContainerStats stats) {
        return podLabels(stats)
                .add("container", stats.getAttributes().getLabelsOrDefault(RuntimeLabels.CONTAINER_NAME, ""));
    }

    private static Labels podLabels(ContainerStats stats) {
        return Labels.of(
                "namespace", stats.getAttributes().getLabelsOrDefault(RuntimeLabels.POD_NAMESPACE, ""),
                "pod", stats.getAttributes().getLabelsOrDefault(RuntimeLabels.POD_NAME, ""));
    }

    static double cpuSeconds(ContainerStats stats) {
        return stats.getCpu().getUsageCoreNanoSeconds().getValue() / NANOS;
    }

    static long workingSetBytes(ContainerStats stats) {
        return stats.getMemory().getWorkingSetBytes().getValue();
    }

    private static long millis(long nanos) {
        return nanos / 1_000_000;
    }
}
