package org.nakhoda.controllers.disruption;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatusBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.IntOrPercent;
import org.nakhoda.client.meta.IntOrPercent.Rounding;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** The status that a PodDisruptionBudget should have. */
final class DisruptionBudgetStatusCalculator {
    /** After so long an evicted pod that is still there counts as one that stays. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String ALLOWED = "DisruptionAllowed";
    private static final ConditionAccessor<Condition> CONDITIONS = new ConditionAccessor<>(
            Condition::getType,
            Condition::getStatus,
            Condition::getLastTransitionTime,
            (condition, time) ->
                    new ConditionBuilder(condition).withLastTransitionTime(time).build());

    private DisruptionBudgetStatusCalculator() {}

    /** Whether the budget is a share of the pods that are wanted, so that these have to be known. */
    static boolean isShare(PodDisruptionBudget budget) {
        IntOrString least = budget.getSpec().getMinAvailable();
        return budget.getSpec().getMaxUnavailable() != null || least != null && least.getIntVal() == null;
    }

    /**
     * @param pods that the budget selects
     * @param expected how many there are to be
     */
    static PodDisruptionBudgetStatus of(PodDisruptionBudget budget, List<Pod> pods, int expected, Instant now) {
        IntOrString most = budget.getSpec().getMaxUnavailable();
        int desired = most == null
                ? IntOrPercent.of(budget.getSpec().getMinAvailable(), expected, Rounding.UP, 1)
                : Math.max(0, expected - IntOrPercent.of(most, expected, Rounding.UP, 0));
        Map<String, String> evicted = evicted(budget, pods, now);
        int healthy = (int) pods.stream()
                .filter(pod -> !OwnerReferences.isTerminating(pod) && PodStatusAccessors.isReady(pod))
                .filter(pod -> !evicted.containsKey(pod.getMetadata().getName()))
                .count();
        int allowed = expected <= 0 ? 0 : Math.max(0, healthy - desired);
        return new PodDisruptionBudgetStatusBuilder()
                .withObservedGeneration(budget.getMetadata().getGeneration())
                .withExpectedPods(expected)
                .withDesiredHealthy(desired)
                .withCurrentHealthy(healthy)
                .withDisruptionsAllowed(allowed)
                .withDisruptedPods(evicted)
                .withConditions(CONDITIONS.with(
                        conditions(budget),
                        condition(
                                budget.getMetadata().getGeneration(),
                                allowed > 0,
                                allowed > 0 ? "SufficientPods" : "InsufficientPods",
                                "",
                                now)))
                .build();
    }

    /** When nobody can say how many pods there are to be, none may go. Nobody has looked at the budget's last change then. */
    static PodDisruptionBudgetStatus unknown(PodDisruptionBudget budget, String why, Instant now) {
        PodDisruptionBudgetStatus former =
                budget.getStatus() == null ? new PodDisruptionBudgetStatus() : budget.getStatus();
        return new PodDisruptionBudgetStatusBuilder(former)
                .withDisruptionsAllowed(0)
                .withConditions(CONDITIONS.with(
                        conditions(budget), condition(former.getObservedGeneration(), false, "SyncFailed", why, now)))
                .build();
    }

    private static List<Condition> conditions(PodDisruptionBudget budget) {
        return budget.getStatus() == null ? List.of() : budget.getStatus().getConditions();
    }

    private static Condition condition(Long generation, boolean allowed, String reason, String message, Instant now) {
        return new ConditionBuilder()
                .withType(ALLOWED)
                .withStatus(allowed ? ConditionAccessor.TRUE : ConditionAccessor.FALSE)
                .withReason(reason)
                .withMessage(message)
                .withObservedGeneration(generation)
                .withLastTransitionTime(Timestamps.time(now))
                .build();
    }

    /** Pods whose eviction was allowed and that are not seen to go yet. */
    private static Map<String, String> evicted(PodDisruptionBudget budget, List<Pod> pods, Instant now) {
        Map<String, String> result = new TreeMap<>();
        Map<String, String> known =
                budget.getStatus() == null ? null : budget.getStatus().getDisruptedPods();
        if (known != null) {
            for (Pod pod : pods) {
                String since = known.get(pod.getMetadata().getName());
                if (!OwnerReferences.isTerminating(pod)
                        && Timestamps.parse(since)
                                .filter(at -> at.plus(TIMEOUT).isAfter(now))
                                .isPresent()) {
                    result.put(pod.getMetadata().getName(), since);
                }
            }
        }
        return result;
    }

    /** Pods that are still there although their eviction was allowed long ago; they count again. */
    static List<Pod> stayed(PodDisruptionBudget budget, List<Pod> pods, Instant now) {
        Map<String, String> known =
                budget.getStatus() == null ? null : budget.getStatus().getDisruptedPods();
        Map<String, String> evicted = evicted(budget, pods, now);
        return pods.stream()
                .filter(pod ->
                        known != null && known.containsKey(pod.getMetadata().getName()))
                .filter(pod -> !OwnerReferences.isTerminating(pod)
                        && !evicted.containsKey(pod.getMetadata().getName()))
                .toList();
    }

    /** When the first of the evicted pods counts again. */
    static Optional<Duration> untilRecount(PodDisruptionBudgetStatus status, Instant now) {
        return status.getDisruptedPods().values().stream()
                .flatMap(since -> Timestamps.parse(since).stream())
                .min(Instant::compareTo)
                .map(since -> Duration.between(now, since.plus(TIMEOUT)));
    }
}
