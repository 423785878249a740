package org.nakhoda.node.stats;

import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.host.certificate.NodeCertificateType;
import org.nakhoda.node.activity.DurationHistogram;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.activity.OperationMetrics.Kind;

/**
 * What the agent tells of itself, under the names by which dashboards and alerts ask a kubelet.
 *
 * @param registry has the metrics that the agent's other parts keep themselves
 * @param certificateEnds of those that are in use
 */
public record AgentMetrics(
        OperationMetrics activity,
        MetricRegistry registry,
        Supplier<Map<NodeCertificateType, Instant>> certificateEnds,
        Supplier<Map<NodeCertificateType, Long>> renewalErrors) {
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
        starts(text);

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
        time(
                text,
                "kubelet_cgroup_manager_duration_seconds",
                "Duration in seconds of changing a pod's cgroup.",
                Kind.CGROUP);
        count(text.counter("kubelet_evictions", "Number of pod evictions."), Kind.EVICTION, "eviction_signal");
        certificateEnds.get().forEach((kind, end) -> text.gauge(
                        "kubelet_certificate_manager_" + (kind == NodeCertificateType.CLIENT ? "client" : "server")
                                + "_ttl_seconds",
                        "Remaining validity of the certificate in seconds.")
                .sample(Labels.EMPTY, Duration.between(now, end).toSeconds()));
        renewalErrors.get().forEach((kind, errors) -> text.counter(
                        kind == NodeCertificateType.CLIENT
                                ? "kubelet_certificate_manager_client_expiration_renew_errors"
                                : "kubelet_server_expiration_renew_errors",
                        "Number of failed certificate renewals.")
                .sample(Labels.EMPTY, (long) errors));
    }

    /** {@code /metrics/slis}. The agent's only health check is that it responds. */
    static String serviceLevelIndicators(Instant started) {
        PrometheusText text = new PrometheusText();
        text.gauge("kubernetes_healthcheck", "1 if a health check last passed, 0 if it failed.")
                .sample(Labels.of("name", "ping", "type", "healthz"), 1);
        text.gauge("process_start_time_seconds", "Start time of the process, in seconds since the Unix epoch.")
                .sample(Labels.EMPTY, started.getEpochSecond());
        return text.toString();
    }

    private void starts(PrometheusText text) {
        text.counter("kubelet_started_pods_total", "Attempts to start a pod's sandbox.")
                .sample(Labels.EMPTY, total(Kind.SANDBOX));
        text.counter("kubelet_started_pods_errors_total", "Failed attempts to start a pod's sandbox.")
                .sample(Labels.EMPTY, total(Kind.SANDBOX_FAILURE));
        text.counter("kubelet_started_user_namespaced_pods_total", "Attempts to start a pod with a user namespace.")
                .sample(Labels.EMPTY, withUserNamespace(Kind.SANDBOX));
        text.counter(
                        "kubelet_started_user_namespaced_pods_errors_total",
                        "Failures to start the sandbox or a container of such a pod.")
                .sample(
                        Labels.EMPTY,
                        withUserNamespace(Kind.SANDBOX_FAILURE) + withUserNamespace(Kind.CONTAINER_FAILURE));
    }

    private long total(Kind kind) {
        return activity.of(kind).values().stream()
                .mapToLong(DurationHistogram::count)
                .sum();
    }

    private long withUserNamespace(Kind kind) {
        DurationHistogram times = activity.of(kind).get(OperationMetrics.USER_NAMESPACE);
        return times == null ? 0 : times.count();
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
