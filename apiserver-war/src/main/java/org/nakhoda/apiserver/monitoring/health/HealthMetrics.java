package org.nakhoda.apiserver.monitoring.health;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.request.ApiResponse;

/** {@code /metrics/slis}: the results of the health checks that were requested, under Kubernetes' metric names. */
final class HealthMetrics {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<Tags, AtomicInteger> lastResults = new ConcurrentHashMap<>();

    HealthMetrics() {
        Gauge.builder(
                        "process_start_time_seconds",
                        () -> ManagementFactory.getRuntimeMXBean().getStartTime() / 1000.0)
                .description("Start time of the process, in seconds since the Unix epoch")
                .register(registry);
    }

    /** @param endpoint {@code healthz}, {@code livez} or {@code readyz} */
    void observe(String endpoint, String check, boolean passed) {
        Tags tags = Tags.of("name", check, "type", endpoint);
        lastResults.computeIfAbsent(tags, this::lastResult).set(passed ? 1 : 0);
        Counter.builder("kubernetes_healthchecks")
                .description("Health checks by their result")
                .tags(tags.and("status", passed ? "success" : "error"))
                .register(registry)
                .increment();
    }

    private AtomicInteger lastResult(Tags tags) {
        AtomicInteger result = new AtomicInteger();
        Gauge.builder("kubernetes_healthcheck", result::get)
                .description("1 if a health check last passed, 0 if it failed")
                .tags(tags)
                .register(registry);
        return result;
    }

    ApiResponse scrape() {
        return MetricsEndpoint.response(registry);
    }
}
