package org.nakhoda.client.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.core.metrics.Metric;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The metrics of one component. A name that is asked for again gives the same metric, so counters survive a change of leadership.
 * Histograms have classic and native buckets. Exemplars are off, because the library would start a thread for them that outlives the application. Thread-safe.
 */
public final class MetricRegistry {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";
    /** Each native bucket is about 1.1 times as wide as the one before, as in Kubernetes. */
    private static final int NATIVE_SCHEMA = 3;

    private static final PrometheusTextFormatWriter WRITER = PrometheusTextFormatWriter.create();

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Map<String, Metric> metrics = new ConcurrentHashMap<>();
    private final Map<String, Runnable> refreshes = new ConcurrentHashMap<>();
    private final Object scrapeLock = new Object();

    /** @param name ends with {@code _total} */
    public Counter counter(String name, String help, String... labels) {
        return (Counter) metrics.computeIfAbsent(name, key -> Counter.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .register(registry));
    }

    public Gauge gauge(String name, String help, String... labels) {
        return (Gauge) metrics.computeIfAbsent(name, key -> Gauge.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .register(registry));
    }

    /** @param name ends with {@code _info} */
    public Info info(String name, String help, String... labels) {
        return (Info) metrics.computeIfAbsent(
                name,
                key -> Info.builder().name(name).help(help).labelNames(labels).register(registry));
    }

    /** @param buckets the upper bounds */
    public Histogram histogram(String name, String help, double[] buckets, String... labels) {
        return (Histogram) metrics.computeIfAbsent(name, key -> Histogram.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .nativeInitialSchema(NATIVE_SCHEMA)
                .classicUpperBounds(buckets)
                .withoutExemplars()
                .register(registry));
    }

    /** Runs a task before every scrape, in place of an earlier task of that name. */
    public void beforeScrape(String name, Runnable refresh) {
        refreshes.put(name, refresh);
    }

    /** All metrics in Prometheus' text format. */
    public String scrape() {
        return Buckets.withGoLabels(new String(scrape(WRITER), StandardCharsets.UTF_8));
    }

    public byte[] scrape(ExpositionFormatWriter format) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        synchronized (scrapeLock) {
            refreshes.values().forEach(Runnable::run);
            try {
                format.write(out, registry.scrape());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return out.toByteArray();
    }

    /** @param began by {@link System#nanoTime} */
    public static double secondsSince(long began) {
        return (System.nanoTime() - began) / 1e9;
    }
}
