package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.queue.ObjectName;

/**
 * What is known of each autoscaler from the last evaluation. It can be lost: workloads then become smaller later, not
 * wrongly. Each autoscaler is evaluated by one thread at a time, different ones by several.
 */
final class AutoscalerStateCache {
    /** The minimum time between two evaluations of an unchanged autoscaler, whatever queues it. */
    static final Duration PERIOD = Duration.ofSeconds(15);

    /** After so long without an evaluation another process may have worked meanwhile, and what is remembered is not all. */
    private static final Duration TRUSTED = ScalingRateLimit.CAUTION;

    private record Evaluation(HorizontalPodAutoscalerSpec spec, Instant at) {}

    private final Map<ObjectName, Evaluation> evaluations = new ConcurrentHashMap<>();
    private final Map<ObjectName, ScalingHistory> histories = new ConcurrentHashMap<>();
    private final Map<ObjectName, LabelSelector> selectors = new ConcurrentHashMap<>();

    /**
     * Begins an evaluation if one is due. The writing of the status, which wakes the controller, makes none due.
     *
     * @return how long to wait first; zero if the evaluation has begun
     */
    Duration begin(ObjectName autoscaler, HorizontalPodAutoscalerSpec spec, Instant now) {
        Evaluation last = evaluations.get(autoscaler);
        if (last != null) {
            Duration since = Duration.between(last.at, now);
            if (spec.equals(last.spec) && !since.isNegative() && since.compareTo(PERIOD) < 0) {
                return PERIOD.minus(since);
            }
            if (since.compareTo(TRUSTED) > 0) {
                histories.remove(autoscaler);
            }
        }
        evaluations.put(autoscaler, new Evaluation(spec, now));
        return Duration.ZERO;
    }

    void forget(ObjectName autoscaler) {
        evaluations.remove(autoscaler);
        histories.remove(autoscaler);
        selectors.remove(autoscaler);
    }

    /** @param present the present size, with which a new history begins */
    ScalingHistory history(ObjectName autoscaler, int present, Instant now) {
        return histories.computeIfAbsent(autoscaler, unknown -> ScalingHistory.startingWith(present, now));
    }

    void keep(ObjectName autoscaler, ScalingHistory history) {
        histories.put(autoscaler, history);
    }

    void keep(ObjectName autoscaler, LabelSelector selector) {
        selectors.put(autoscaler, selector);
    }

    /** The autoscalers of a namespace that select any of its pods, as far as they have been evaluated; in order. */
    List<ObjectName> selecting(String namespace, Collection<Pod> pods) {
        return selectors.entrySet().stream()
                .filter(entry -> entry.getKey().namespace().equals(namespace))
                .filter(entry -> pods.stream().anyMatch(pod -> selects(entry.getValue(), pod)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    static boolean selects(LabelSelector selector, Pod pod) {
        return selector.matches(
                Optional.ofNullable(pod.getMetadata().getLabels()).orElse(Map.of()));
    }
}
