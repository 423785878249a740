package org.nakhoda.apiserver.monitoring.metrics;

import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.time.Duration;
import java.util.Arrays;
import org.nakhoda.apiserver.request.RequestObserver;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.client.metrics.MetricRegistry;

/**
 * kube-apiserver's metrics of requests. Labels come from the catalogue and from small closed sets, never from a client's text, so that the
 * number of series is bounded.
 */
public final class RequestMetrics {
    private static final String COMPONENT = "apiserver";
    private static final String[] TARGET_LABELS = {
        "verb", "group", "version", "resource", "subresource", "scope", "component"
    };
    private static final double[] DURATION_BUCKETS = {
        0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60
    };
    private static final double[] CERTIFICATE_BUCKETS = {
        0, 1800, 3600, 7200, 21600, 43200, 86400, 172800, 345600, 604800, 2592000, 7776000, 15552000, 31104000
    };

    private final GaugeDataPoint reading;
    private final GaugeDataPoint writing;
    private final Gauge longRunning;
    private final Counter totals;
    private final Counter terminations;
    private final Histogram durations;
    private final Histogram sliDurations;
    private final Histogram sizes;
    private final Gauge deprecated;
    private final Histogram certificateLifetimes;

    /**
     * What was requested, in bounded terms.
     *
     * @param verb GET, LIST, WATCH, POST, PUT, PATCH, APPLY, DELETE, CONNECT or other
     * @param scope cluster, namespace, resource, or empty for paths that are not resources
     */
    public record Target(String verb, String group, String version, String resource, String subresource, String scope) {
        private String[] labels(String... more) {
            return with(new String[] {verb, group, version, resource, subresource, scope, COMPONENT}, more);
        }
    }

    public RequestMetrics(MetricRegistry registry) {
        Gauge inFlight = registry.gauge(
                "apiserver_current_inflight_requests",
                "Requests in flight, excluding long-running ones.",
                "request_kind");
        reading = inFlight.labelValues("readOnly");
        writing = inFlight.labelValues("mutating");
        longRunning = registry.gauge(
                "apiserver_longrunning_requests",
                "Open long-running requests: watches, followed logs and streams.",
                TARGET_LABELS);
        totals = registry.counter(
                "apiserver_request_total",
                "Completed requests, by verb, resource and HTTP code.",
                with(TARGET_LABELS, "dry_run", "code"));
        terminations = registry.counter(
                "apiserver_request_terminations_total",
                "Requests rejected by flow control.",
                with(TARGET_LABELS, "code"));
        durations = registry.histogram(
                "apiserver_request_duration_seconds",
                "Request duration in seconds.",
                DURATION_BUCKETS,
                with(TARGET_LABELS, "dry_run"));
        sliDurations = registry.histogram(
                "apiserver_request_sli_duration_seconds",
                "Request duration in seconds, excluding dry runs and rejections by flow control.",
                Arrays.copyOfRange(DURATION_BUCKETS, 2, DURATION_BUCKETS.length),
                TARGET_LABELS);
        sizes = registry.histogram(
                "apiserver_response_sizes",
                "Size of the responses to reads, in bytes.",
                Buckets.exponential(1000, 10, 7),
                TARGET_LABELS);
        deprecated = registry.gauge(
                "apiserver_requested_deprecated_apis",
                "1 for each deprecated API that has been requested.",
                "group",
                "version",
                "resource",
                "subresource",
                "removed_release");
        certificateLifetimes = registry.histogram(
                "apiserver_client_certificate_expiration_seconds",
                "Remaining lifetime of the client certificate of each request, in seconds.",
                CERTIFICATE_BUCKETS);
    }

    private static String[] with(String[] labels, String... more) {
        String[] all = Arrays.copyOf(labels, labels.length + more.length);
        System.arraycopy(more, 0, all, labels.length, more.length);
        return all;
    }

    /** A request that is not long-running begins; {@link #finished} ends it. */
    void started(boolean mutating) {
        (mutating ? writing : reading).inc();
    }

    void finished(Target target, boolean mutating, boolean dryRun, RequestObserver.Outcome outcome) {
        (mutating ? writing : reading).dec();
        String dryRunLabel = dryRun ? "All" : "";
        String code = Integer.toString(outcome.status());
        double seconds = outcome.nanos() / 1e9;
        totals.labelValues(target.labels(dryRunLabel, code)).inc();
        durations.labelValues(target.labels(dryRunLabel)).observe(seconds);
        if (outcome.throttled()) {
            terminations.labelValues(target.labels(code)).inc();
        } else if (!dryRun) {
            sliDurations.labelValues(target.labels()).observe(seconds);
        }
        if (!mutating && outcome.bytes() >= 0) {
            sizes.labelValues(target.labels()).observe((double) outcome.bytes());
        }
    }

    /** A watch, a followed log or a stream begins; {@link #longRunningFinished} ends it. */
    void longRunningStarted(Target target) {
        longRunning.labelValues(target.labels()).inc();
    }

    void longRunningFinished(Target target, int code) {
        longRunning.labelValues(target.labels()).dec();
        totals.labelValues(target.labels("", Integer.toString(code))).inc();
    }

    /** No deprecated API that is served has a date of removal. */
    void deprecated(Target target) {
        deprecated
                .labelValues(target.group, target.version, target.resource, target.subresource, "")
                .set(1);
    }

    void clientCertificate(Duration remaining) {
        certificateLifetimes.observe((double) remaining.toSeconds());
    }
}
