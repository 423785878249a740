package org.nakhoda.node.stats;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.nakhoda.host.certificate.NodeCertificate;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.activity.OperationMetrics.Kind;
import org.nakhoda.node.machine.MachineInfo;

/**
 * What the agent tells of itself, under the names by which dashboards and alerts ask a kubelet.
 *
 * @param certificateEnds of those that are in use
 */
public record AgentMetrics(OperationMetrics activity, Supplier<Map<NodeCertificate, Instant>> certificateEnds) {
    private static final String OPERATION = "operation_type";

    void write(PrometheusText text, Instant now) {
        count(
                text.counter("kubelet_runtime_operations_total", "Calls to the container runtime."),
                Kind.RUNTIME_CALL,
                OPERATION);
        count(
                text.counter("kubelet_runtime_operations_errors_total", "Those of them that have failed."),
                Kind.RUNTIME_FAILURE,
                OPERATION);
        time(text.histogram("kubelet_runtime_operations_duration_seconds", "How long they took."), Kind.RUNTIME_CALL);
        time(
                text.histogram("kubelet_pod_start_duration_seconds", "From the first news of a pod until it runs."),
                Kind.POD_START);
        time(
                text.histogram("kubelet_pod_worker_duration_seconds", "How long a turn of a pod's loop took."),
                Kind.POD_TURN);
        time(
                text.histogram(
                        "kubelet_pleg_relist_duration_seconds", "How long listing all that the runtime has took."),
                Kind.RELIST);
        time(
                text.histogram("kubelet_pleg_relist_interval_seconds", "From one such listing to the next."),
                Kind.RELIST_INTERVAL);
        count(text.counter("kubelet_evictions", "Pods that were evicted."), Kind.EVICTION, "eviction_signal");
        certificateEnds.get().forEach((kind, end) -> text.gauge(
                        "kubelet_certificate_manager_" + (kind == NodeCertificate.CLIENT ? "client" : "server")
                                + "_ttl_seconds",
                        "How long the certificate is still valid.")
                .sample(MetricLabels.NONE, Duration.between(now, end).toSeconds()));
        text.gauge("process_resident_memory_bytes", "The agent's own memory.")
                .sample(MetricLabels.NONE, MachineInfo.ownResidentBytes());
        ProcessHandle.current().info().totalCpuDuration().ifPresent(used -> text.counter(
                        "process_cpu_seconds_total", "The processors' time that the agent has taken.")
                .sample(MetricLabels.NONE, used.toMillis() / 1000.0));
    }

    private void count(PrometheusText.Family family, Kind kind, String label) {
        activity.of(kind).forEach((sort, times) -> family.sample(MetricLabels.NONE.with(label, sort), times.count()));
    }

    private void time(PrometheusText.Family family, Kind kind) {
        activity.of(kind)
                .forEach((sort, times) -> family.samples(
                        sort.isEmpty() ? MetricLabels.NONE : MetricLabels.NONE.with(OPERATION, sort), times));
    }
}
