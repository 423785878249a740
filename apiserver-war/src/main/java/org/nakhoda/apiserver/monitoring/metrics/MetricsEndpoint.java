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
import io.prometheus.metrics.expositionformats.PrometheusProtobufWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.discovery.VersionInfo;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.metrics.ProcessMetrics;

/** {@code /metrics}: the API server's metrics, or with {@code ?component=} those of the scheduler or the controllers in this process. */
public final class MetricsEndpoint implements AutoCloseable {
    public static final String COMPONENT_PARAMETER = "component";

    /** Prometheus lists this type first when it wants native histograms. */
    private static final String PROTOBUF = "application/vnd.google.protobuf";

    private final MetricRegistry own = new MetricRegistry();
    private final Map<String, MetricRegistry> components = new ConcurrentHashMap<>();

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    private final List<Runnable> beforehand = new CopyOnWriteArrayList<>();

    /** The registry holds the figures of the Java process from the start. */
    public MetricsEndpoint() {
        describeProcess(own);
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

    /** For the metrics whose names, labels and buckets are kube-apiserver's. */
    public MetricRegistry kubernetesMetrics() {
        return own;
    }

    public void addComponent(String name, MetricRegistry metrics) {
        describeProcess(metrics);
        components.put(name, metrics);
    }

    private static void describeProcess(MetricRegistry metrics) {
        ProcessMetrics.register(metrics);
        ProcessMetrics.registerVersion(metrics, VersionInfo.ofThisBuild().gitVersion());
    }

    /**
     * One at a time: a refresh replaces series, and a concurrent scrape would see some of them twice.
     *
     * @throws ApiException NOT_FOUND for an unknown component
     */
    public synchronized ApiResponse scrape(ApiRequest request) {
        Optional<MetricRegistry> component =
                request.parameter(COMPONENT_PARAMETER).map(this::component);
        if (component.isEmpty()) {
            beforehand.forEach(Runnable::run);
        }
        if (request.header("accept")
                .filter(accept -> accept.startsWith(PROTOBUF))
                .isPresent()) {
            return new ApiResponse(
                    200,
                    Map.of(),
                    new ApiResponse.Body.Whole(PrometheusProtobufWriter.CONTENT_TYPE, protobuf(component)));
        }
        return response(component
                .map(MetricRegistry::scrape)
                .orElseGet(() -> Buckets.withGoLabels(registry.scrape(MetricRegistry.CONTENT_TYPE)) + own.scrape()));
    }

    /** The only format that has native histograms. */
    private byte[] protobuf(Optional<MetricRegistry> component) {
        PrometheusProtobufWriter format = new PrometheusProtobufWriter();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(component.orElse(own).scrape(format));
        if (component.isEmpty()) {
            try {
                format.write(out, registry.getPrometheusRegistry().scrape());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return out.toByteArray();
    }

    private MetricRegistry component(String name) {
        MetricRegistry metrics = components.get(name);
        if (metrics == null) {
            throw ApiException.of(
                    Reason.NOT_FOUND, "the parameter component must be one of " + new TreeSet<>(components.keySet()));
        }
        return metrics;
    }

    /** The registry's metrics in Prometheus' text format. */
    public static ApiResponse response(PrometheusMeterRegistry registry) {
        return response(registry.scrape(MetricRegistry.CONTENT_TYPE));
    }

    private static ApiResponse response(String text) {
        return new ApiResponse(
                200,
                Map.of(),
                new ApiResponse.Body.Whole(MetricRegistry.CONTENT_TYPE, text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        registry.close();
    }
}
