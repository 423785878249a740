package org.nakhoda.client.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;

/** A component's requests to the API server, under client-go's metric names. */
public final class RestClientMetrics {
    /** The {@code host} of requests within a master. */
    public static final String IN_PROCESS = "in-process";

    /** The status of a request that got no response. */
    public static final int NO_RESPONSE = 0;

    private final Counter requests;
    private final Histogram durations;

    public RestClientMetrics(MetricRegistry registry) {
        requests = registry.counter(
                "rest_client_requests_total",
                "Number of API requests, by status code, method and host.",
                "code",
                "method",
                "host");
        durations = registry.histogram(
                "rest_client_request_duration_seconds",
                "Time until the response began, in seconds.",
                new double[] {0.005, 0.025, 0.1, 0.25, 0.5, 1, 2, 4, 8, 15, 30, 60},
                "verb",
                "host");
    }

    /** @param began by {@link System#nanoTime} */
    public void observe(String method, String host, int status, long began) {
        requests.labelValues(status == NO_RESPONSE ? "<error>" : Integer.toString(status), method, host)
                .inc();
        durations.labelValues(method, host).observe(MetricRegistry.secondsSince(began));
    }
}
