package org.nakhoda.node.stats;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.nakhoda.client.metrics.Buckets;
import org.nakhoda.node.activity.DurationHistogram;

/**
 * Collects the samples of one scrape and formats them with the Prometheus client library. A metric without samples is omitted. Of
 * samples with the same labels, such as those of a container and its replacement, the last one counts.
 */
final class PrometheusText {
    private static final PrometheusTextFormatWriter WRITER = PrometheusTextFormatWriter.create();
    private static final String TOTAL = "_total";
    private final List<Supplier<String>> metrics = new ArrayList<>();

    private record Sample(double value, long timestampMillis) {}

    /** The samples of a counter or a gauge. */
    static final class Family {
        private final Map<Labels, Sample> samples = new HashMap<>();

        void sample(Labels labels, long value) {
            sample(labels, (double) value);
        }

        void sample(Labels labels, double value) {
            sample(labels, value, 0);
        }

        /** @param timestampMillis 0 for none */
        void sample(Labels labels, double value, long timestampMillis) {
            samples.put(labels, new Sample(value, timestampMillis));
        }
    }

    Family counter(String name, String help) {
        Family family = new Family();
        metrics.add(() -> {
            CounterSnapshot.Builder counter =
                    CounterSnapshot.builder().name(name).help(help);
            family.samples.forEach((labels, sample) -> counter.dataPoint(
                    new CounterDataPointSnapshot(Math.max(0, sample.value), labels, null, 0, sample.timestampMillis)));
            String text = format(counter.build());
            // The library appends _total, which some of the kubelet's counters do not have.
            return name.endsWith(TOTAL) ? text : text.replace(name + TOTAL, name);
        });
        return family;
    }

    Family gauge(String name, String help) {
        Family family = new Family();
        metrics.add(() -> {
            GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
            family.samples.forEach((labels, sample) ->
                    gauge.dataPoint(new GaugeDataPointSnapshot(sample.value, labels, null, sample.timestampMillis)));
            return format(gauge.build());
        });
        return family;
    }

    void histogram(String name, String help, Map<Labels, DurationHistogram> samples) {
        HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder().name(name).help(help);
        samples.forEach((labels, durations) -> histogram.dataPoint(HistogramDataPointSnapshot.builder()
                .labels(labels)
                .classicHistogramBuckets(buckets(durations))
                .sum(durations.seconds())
                .build()));

        metrics.add(() -> Buckets.withGoLabels(format(histogram.build())));
    }

    /** The library's buckets are not cumulative. */
    private static ClassicHistogramBuckets buckets(DurationHistogram durations) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        long below = 0;
        for (int i = 0; i < durations.bounds().size(); i++) {
            buckets.bucket(durations.bounds().get(i), durations.within().get(i) - below);
            below = durations.within().get(i);
        }
        return buckets.bucket(Double.POSITIVE_INFINITY, durations.count() - below)
                .build();
    }

    private static String format(MetricSnapshot metric) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            WRITER.write(out, MetricSnapshots.of(metric));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        metrics.forEach(metric -> text.append(metric.get()));
        return text.toString();
    }
}
