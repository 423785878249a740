package org.nakhoda.client.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.core.metrics.Metric;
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
 * Exemplars and native histograms are off, because the library would start a thread for them that outlives the application. Thread-safe.
 */
public final class MetricRegistry {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";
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
                .classicOnly()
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
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        synchronized (scrapeLock) {
            refreshes.values().forEach(Runnable::run);
            try {
                WRITER.write(out, registry.scrape());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Buckets.withGoLabels(out.toString(StandardCharsets.UTF_8));
    }

    /** @param began by {@link System#nanoTime} */
    public static double secondsSince(long began) {
        return (System.nanoTime() - began) / 1e9;
    }
}
