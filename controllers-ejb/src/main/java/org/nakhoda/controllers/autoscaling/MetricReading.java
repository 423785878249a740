package org.nakhoda.controllers.autoscaling;

import java.util.Map;

/**
 * What a metrics API says of one metric.
 *
 * @param pods by name; empty for metrics that are not of pods
 * @param total in thousandths, of a metric that is not of pods
 */
record MetricReading(Map<String, PodMetric> pods, long total) {
    static MetricReading ofPods(Map<String, PodMetric> samples) {
        return new MetricReading(Map.copyOf(samples), 0);
    }

    static MetricReading ofTotal(long milli) {
        return new MetricReading(Map.of(), milli);
    }
}
