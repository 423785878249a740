package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingPolicy;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingPolicyBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How fast an autoscaler may go in one direction.
 *
 * @param window the time whose recommendations have to agree
 * @param choice {@code Max}, {@code Min} or {@code Disabled}: which of the policies counts
 */
record ScalingRateLimit(boolean up, Duration window, String choice, List<HPAScalingPolicy> policies) {
    static final Duration CAUTION = Duration.ofMinutes(5);

    private static final HPAScalingPolicy DOUBLE = policy("Percent", 100);
    private static final HPAScalingPolicy FOUR_PODS = policy("Pods", 4);

    private static HPAScalingPolicy policy(String type, int value) {
        return new HPAScalingPolicyBuilder()
                .withType(type)
                .withValue(value)
                .withPeriodSeconds(15)
                .build();
    }

    static ScalingRateLimit up(HorizontalPodAutoscalerBehavior behavior) {
        return of(true, behavior.getScaleUp(), Duration.ZERO, List.of(FOUR_PODS, DOUBLE));
    }

    static ScalingRateLimit down(HorizontalPodAutoscalerBehavior behavior) {
        return of(false, behavior.getScaleDown(), CAUTION, List.of(DOUBLE));
    }

    private static ScalingRateLimit of(
            boolean up, HPAScalingRules rules, Duration window, List<HPAScalingPolicy> usual) {
        if (rules == null) {
            return new ScalingRateLimit(up, window, "Max", usual);
        }
        return new ScalingRateLimit(
                up,
                rules.getStabilizationWindowSeconds() == null
                        ? window
                        : Duration.ofSeconds(rules.getStabilizationWindowSeconds()),
                rules.getSelectPolicy() == null ? "Max" : rules.getSelectPolicy(),
                rules.getPolicies().isEmpty() ? usual : rules.getPolicies());
    }

    /** The size that may not be passed now; the present one if the last changes have used up what is allowed. */
    int limit(int present, ScalingHistory history, Instant now) {
        if (choice.equals("Disabled")) {
            return present;
        }
        IntStream limits = policies.stream().mapToInt(policy -> limit(policy, present, history, now));
        // the greatest change upwards is the highest limit, downwards the lowest
        int limit = up == choice.equals("Max")
                ? limits.max().orElse(present)
                : limits.min().orElse(present);
        return up ? Math.max(present, limit) : Math.min(present, limit);
    }

    private int limit(HPAScalingPolicy policy, int present, ScalingHistory history, Instant now) {
        long start = (long) present + history.differenceTo(Duration.ofSeconds(policy.getPeriodSeconds()), now);
        long value = policy.getValue();
        if (policy.getType().equals("Pods")) {
            return clamp(up ? start + value : start - value);
        }
        // upwards a part of a pod is one, for else a small workload could never grow
        return clamp(up ? -Math.floorDiv(-start * (100L + value), 100L) : start * (100L - value) / 100);
    }

    private static int clamp(long replicas) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, replicas));
    }
}
