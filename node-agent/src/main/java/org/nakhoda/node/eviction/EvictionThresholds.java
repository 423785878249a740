package org.nakhoda.node.eviction;

import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.config.settings.NodeSettings.Signal;
import org.nakhoda.config.settings.NodeSettings.Threshold;
import org.nakhoda.node.stats.ResourceAvailability;

/** Compares eviction signals with their thresholds, and tracks how long each has been below its soft one. For one thread. */
final class EvictionThresholds {
    private final NodeSettings settings;
    private final Map<Signal, Instant> softSince = new EnumMap<>(Signal.class);

    EvictionThresholds(NodeSettings settings) {
        this.settings = settings;
    }

    /**
     * @param all each of which is a condition of the node at once
     * @param due the one that costs a pod its place now: hard ones go before soft ones, and then memory before the rest
     */
    record Breaches(List<ThresholdBreach> all, Optional<ThresholdBreach> due) {}

    Breaches among(Map<Signal, ResourceAvailability> levels, Instant now) {
        List<ThresholdBreach> hard = below(settings.thresholds(), levels, false);
        List<ThresholdBreach> soft = below(settings.soft().thresholds(), levels, true);
        softSince.keySet().retainAll(soft.stream().map(ThresholdBreach::signal).toList());
        soft.forEach(one -> softSince.putIfAbsent(one.signal(), now));
        Stream<ThresholdBreach> lasting = soft.stream()
                .filter(one -> !now.isBefore(softSince
                        .get(one.signal())
                        .plus(settings.soft().gracePeriods().get(one.signal()))));
        return new Breaches(
                Stream.concat(hard.stream(), soft.stream()).toList(),
                Stream.concat(hard.stream(), lasting).findFirst());
    }

    private static List<ThresholdBreach> below(
            Map<Signal, Threshold> thresholds, Map<Signal, ResourceAvailability> levels, boolean soft) {
        return Stream.of(Signal.values())
                .filter(signal -> thresholds.containsKey(signal) && levels.containsKey(signal))
                .map(signal -> new ThresholdBreach(
                        signal,
                        thresholds.get(signal).of(levels.get(signal).capacity()),
                        levels.get(signal).available(),
                        soft))
                .filter(one -> one.available() < one.threshold())
                .toList();
    }
}
