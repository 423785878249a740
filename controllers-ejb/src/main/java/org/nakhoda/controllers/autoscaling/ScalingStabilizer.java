package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;

/**
 * The size that a workload gets when the metrics recommend one: a recommendation has to hold for a while before it counts,
 * and no step may be too large.
 *
 * @param steady whether other recommendations of late have changed it
 * @param limited whether a limit has changed it
 */
record ScalingStabilizer(int replicas, AutoscalerCondition steady, AutoscalerCondition limited) {
    /** @param recommended what the metrics say now, which is not in the history yet */
    static ScalingStabilizer of(
            HorizontalPodAutoscalerSpec spec, int present, int recommended, ScalingHistory history, Instant now) {
        int least = leastReplicas(spec);
        int most = spec.getMaxReplicas();
        if (spec.getBehavior() == null) {
            int steady = IntStream.concat(
                            IntStream.of(recommended),
                            history.recommendedIn(ScalingRateLimit.CAUTION, now).mapToInt(Integer::intValue))
                    .max()
                    .getAsInt();
            return limited(steady, remark(recommended, steady, false), least, most, Math.max(4, 2L * present), 0);
        }
        ScalingRateLimit up = ScalingRateLimit.up(spec.getBehavior());
        ScalingRateLimit down = ScalingRateLimit.down(spec.getBehavior());
        int steady = steady(present, recommended, up.window(), down.window(), history, now);
        return limited(
                steady,
                remark(recommended, steady, recommended >= present),
                least,
                most,
                steady > present ? up.limit(present, history, now) : Integer.MAX_VALUE,
                steady < present ? down.limit(present, history, now) : 0);
    }

    static int leastReplicas(HorizontalPodAutoscalerSpec spec) {
        return spec.getMinReplicas() == null ? 1 : spec.getMinReplicas();
    }

    /** Moves the present size no further than every recommendation of a window asks for. */
    private static int steady(
            int present, int recommended, Duration upWindow, Duration downWindow, ScalingHistory history, Instant now) {
        int lowest = history.recommendedIn(upWindow, now).reduce(recommended, Math::min);
        int highest = history.recommendedIn(downWindow, now).reduce(recommended, Math::max);
        return Math.min(Math.max(present, lowest), highest);
    }

    private static AutoscalerCondition remark(int recommended, int steady, boolean up) {
        if (steady == recommended) {
            return AutoscalerCondition.ableToScale(true, "ReadyForNewScale", "recommended size matches current size");
        }
        return AutoscalerCondition.ableToScale(
                true,
                up ? "ScaleUpStabilized" : "ScaleDownStabilized",
                up
                        ? "recent recommendations were lower than current one, applying the lowest recent recommendation"
                        : "recent recommendations were higher than current one,"
                                + " applying the highest recent recommendation");
    }

    /** @param highest and {@code lowest}: how far one step may go */
    private static ScalingStabilizer limited(
            int wanted, AutoscalerCondition steady, int least, int most, long highest, int lowest) {
        if (wanted > Math.min(most, highest)) {
            return most > highest
                    ? new ScalingStabilizer((int) highest, steady, tooFast("ScaleUpLimit", "increasing"))
                    : new ScalingStabilizer(most, steady, tooMany());
        }
        if (wanted < Math.max(least, lowest)) {
            return least < lowest
                    ? new ScalingStabilizer(lowest, steady, tooFast("ScaleDownLimit", "decreasing"))
                    : new ScalingStabilizer(least, steady, tooFew());
        }
        return new ScalingStabilizer(
                wanted,
                steady,
                AutoscalerCondition.limited(
                        false, "DesiredWithinRange", "the desired count is within the acceptable range"));
    }

    private static AutoscalerCondition tooFast(String reason, String direction) {
        return AutoscalerCondition.limited(
                true, reason, "the desired replica count is " + direction + " faster than the maximum scale rate");
    }

    private static AutoscalerCondition tooMany() {
        return AutoscalerCondition.limited(
                true, "TooManyReplicas", "the desired replica count is more than the maximum replica count");
    }

    private static AutoscalerCondition tooFew() {
        return AutoscalerCondition.limited(
                true, "TooFewReplicas", "the desired replica count is less than the minimum replica count");
    }
}
