package org.nakhoda.config.settings;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nakhoda.api.apiextensions.DurationFormatParser;
import org.nakhoda.config.settings.NodeSettings.Signal;
import org.nakhoda.config.settings.NodeSettings.Threshold;

/**
 * Thresholds that a node may stay below for a while before pods are evicted.
 *
 * @param gracePeriods that while; every threshold has one
 * @param longestPodGrace of the pod's own grace
 */
public record SoftEviction(
        Map<Signal, Threshold> thresholds, Map<Signal, Duration> gracePeriods, Duration longestPodGrace) {

    public String gracePeriodsText() {
        return gracePeriods.entrySet().stream()
                .map(one -> one.getKey().text() + "=" + one.getValue().toSeconds() + "s")
                .collect(Collectors.joining(","));
    }

    static SoftEviction read(SettingsReader reader, List<String> faults) {
        Map<Signal, Threshold> thresholds = NodeSettings.thresholds(reader, Setting.EVICTION_SOFT, faults);
        Map<Signal, Duration> periods = new EnumMap<>(Signal.class);
        for (String item : reader.items(Setting.EVICTION_SOFT_GRACE_PERIOD)) {
            String[] sides = item.split("=", 2);
            Optional<Signal> signal = Signal.named(sides[0]);
            Optional<Duration> period = sides.length == 2 ? period(sides[1]) : Optional.empty();
            if (signal.isPresent() && period.isPresent()) {
                periods.put(signal.get(), period.get());
            } else {
                faults.add("eviction-soft-grace-period: \"" + item
                        + "\" is not SIGNAL=DURATION, such as memory.available=1m30s");
            }
        }
        thresholds.keySet().stream()
                .filter(signal -> !periods.containsKey(signal))
                .forEach(signal -> faults.add("eviction-soft-grace-period: has no entry for " + signal.text()
                        + ", which eviction-soft uses; add one, such as " + signal.text() + "=1m"));
        return new SoftEviction(
                thresholds,
                Collections.unmodifiableMap(periods),
                Duration.ofSeconds(reader.number(Setting.EVICTION_MAX_POD_GRACE_PERIOD, 0, 3600)));
    }

    /** In whole seconds: the node looks only every ten. */
    private static Optional<Duration> period(String text) {
        try {
            return Optional.of(DurationFormatParser.parse(text).toMillis())
                    .filter(millis -> millis >= 0)
                    .map(millis -> Duration.ofSeconds(millis / 1000));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
