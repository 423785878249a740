package org.nakhoda.apiserver.monitoring.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.nakhoda.apiserver.request.ApiResponse;

/** {@code /metrics}. Owns the one registry in which every part of the server registers its figures. */
public final class MetricsEndpoint implements AutoCloseable {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    private final List<Runnable> beforehand = new CopyOnWriteArrayList<>();

    /** The registry holds the figures of the Java process from the start. */
    public MetricsEndpoint() {
        new ClassLoaderMetrics().bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    /** Has something done before figures are given, each time. */
    public void beforehand(Runnable refresh) {
        beforehand.add(refresh);
    }

    public MeterRegistry registry() {
        return registry;
    }

    public ApiResponse scrape() {
        beforehand.forEach(Runnable::run);
        return response(registry);
    }

    /** The registry's metrics in Prometheus' text format. */
    public static ApiResponse response(PrometheusMeterRegistry registry) {
        byte[] text = registry.scrape(TEXT).getBytes(StandardCharsets.UTF_8);
        return new ApiResponse(200, Map.of(), new ApiResponse.Body.Whole(TEXT, text));
    }

    @Override
    public void close() {
        registry.close();
    }
}
