package org.nakhoda.node.stats;

import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.nakhoda.host.certificate.NodeCertificateType;
import org.nakhoda.node.activity.DurationHistogram;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.activity.OperationMetrics.Kind;
import org.nakhoda.node.machine.MachineInfo;

/**
 * What the agent tells of itself, under the names by which dashboards and alerts ask a kubelet.
 *
 * @param certificateEnds of those that are in use
 */
public record AgentMetrics(OperationMetrics activity, Supplier<Map<NodeCertificateType, Instant>> certificateEnds) {
    private static final String OPERATION = "operation_type";

    void write(PrometheusText text, Instant now) {
        count(
                text.counter("kubelet_runtime_operations_total", "Number of container runtime operations."),
                Kind.RUNTIME_CALL,
                OPERATION);
        count(
                text.counter(
                        "kubelet_runtime_operations_errors_total", "Number of failed container runtime operations."),
                Kind.RUNTIME_FAILURE,
                OPERATION);
        time(
                text,
                "kubelet_runtime_operations_duration_seconds",
                "Duration of container runtime operations in seconds.",
                Kind.RUNTIME_CALL);
        time(
                text,
                "kubelet_pod_start_duration_seconds",
                "Duration in seconds from first seeing a pod until it is running.",
                Kind.POD_START);
        time(text, "kubelet_pod_worker_duration_seconds", "Duration in seconds of one pod sync.", Kind.POD_TURN);
        time(
                text,
                "kubelet_pleg_relist_duration_seconds",
                "Duration in seconds of relisting pods and containers (PLEG).",
                Kind.RELIST);
        time(
                text,
                "kubelet_pleg_relist_interval_seconds",
                "Interval in seconds between relists (PLEG).",
                Kind.RELIST_INTERVAL);
        count(text.counter("kubelet_evictions", "Number of pod evictions."), Kind.EVICTION, "eviction_signal");
        certificateEnds.get().forEach((kind, end) -> text.gauge(
                        "kubelet_certificate_manager_" + (kind == NodeCertificateType.CLIENT ? "client" : "server")
                                + "_ttl_seconds",
                        "Remaining validity of the certificate in seconds.")
                .sample(Labels.EMPTY, Duration.between(now, end).toSeconds()));
        text.gauge("process_resident_memory_bytes", "Resident memory of the node agent in bytes.")
                .sample(Labels.EMPTY, MachineInfo.ownResidentBytes());
        ProcessHandle.current().info().totalCpuDuration().ifPresent(used -> text.counter(
                        "process_cpu_seconds_total", "CPU time used by the node agent in seconds.")
                .sample(Labels.EMPTY, used.toMillis() / 1000.0));
    }

    private void count(PrometheusText.Family family, Kind kind, String label) {
        activity.of(kind).forEach((sort, times) -> family.sample(Labels.of(label, sort), times.count()));
    }

    private void time(PrometheusText text, String name, String help, Kind kind) {
        Map<Labels, DurationHistogram> samples = new HashMap<>();
        activity.of(kind)
                .forEach((operation, durations) ->
                        samples.put(operation.isEmpty() ? Labels.EMPTY : Labels.of(OPERATION, operation), durations));
        text.histogram(name, help, samples);
    }
}
