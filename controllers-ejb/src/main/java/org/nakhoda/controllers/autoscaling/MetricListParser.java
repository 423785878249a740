package org.nakhoda.controllers.autoscaling;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.client.meta.Timestamps;
import tools.jackson.databind.JsonNode;

/** Reads the lists of the metrics APIs. */
final class MetricListParser {
    private static final Pattern PART = Pattern.compile("([0-9.]+)(h|ms|m|s|us|µs|ns)");
    private static final Map<String, Double> SECONDS =
            Map.of("h", 3600.0, "m", 60.0, "s", 1.0, "ms", 1e-3, "us", 1e-6, "µs", 1e-6, "ns", 1e-9);

    private MetricListParser() {}

    /**
     * How much each pod uses of a resource. Pods of which a part is not known are not in it.
     *
     * @param list a {@code PodMetricsList} of metrics.k8s.io
     * @param container the one to look at; empty for the whole pod
     */
    static Map<String, PodMetric> ofResource(JsonNode list, String resource, String container) {
        Map<String, PodMetric> samples = new HashMap<>();
        for (JsonNode pod : list.path("items")) {
            usage(pod, resource, container)
                    .ifPresent(milli -> samples.put(
                            pod.path("metadata").path("name").asString(""),
                            new PodMetric(
                                    milli, time(pod), window(pod.path("window").asString("")))));
        }
        return samples;
    }

    private static Optional<Long> usage(JsonNode pod, String resource, String container) {
        long sum = 0;
        boolean found = false;
        for (JsonNode measured : pod.path("containers")) {
            if (!container.isEmpty() && !container.equals(measured.path("name").asString(""))) {
                continue;
            }
            JsonNode amount = measured.path("usage").path(resource);
            if (amount.isMissingNode()) {
                return Optional.empty();
            }
            sum += MilliValue.parse(amount.asString(""));
            found = true;
        }
        return found ? Optional.of(sum) : Optional.empty();
    }

    /** @param list a {@code MetricValueList} of custom.metrics.k8s.io that is about pods */
    static Map<String, PodMetric> ofMetric(JsonNode list) {
        Map<String, PodMetric> samples = new HashMap<>();
        for (JsonNode value : list.path("items")) {
            samples.put(
                    value.path("describedObject").path("name").asString(""),
                    new PodMetric(
                            MilliValue.parse(value.path("value").asString("")),
                            time(value),
                            Duration.ofSeconds(value.path("windowSeconds").asLong(60))));
        }
        return samples;
    }

    private static Instant time(JsonNode item) {
        return Timestamps.parse(item.path("timestamp").asString("")).orElse(Instant.EPOCH);
    }

    /** A duration such as {@code 1m0.5s}; what cannot be read lasts no time. */
    static Duration window(String text) {
        double seconds = 0;
        Matcher parts = PART.matcher(text);
        while (parts.find()) {
            seconds += Double.parseDouble(parts.group(1)) * SECONDS.get(parts.group(2));
        }
        return Duration.ofMillis(Math.round(seconds * 1000));
    }
}
