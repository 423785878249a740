package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The size that a workload is to have.
 *
 * @param reason for people, if that is not the present size
 */
record ScalingPlan(int replicas, String reason, List<AutoscalerCondition> remarks) {
    /**
     * What needs no metrics: a workload that somebody else has scaled to zero stays so, and one beyond its limits comes back to them.
     *
     * @param scaledToZero whether the autoscaler's own last change was to zero
     */
    static Optional<ScalingPlan> withoutMetrics(HorizontalPodAutoscalerSpec spec, int present, boolean scaledToZero) {
        int least = ScalingStabilizer.leastReplicas(spec);
        if (present == 0 && !scaledToZero) {
            return Optional.of(new ScalingPlan(
                    0,
                    "",
                    List.of(AutoscalerCondition.active(
                            false,
                            "ScalingDisabled",
                            "scaling is disabled since the replica count of the target is zero"))));
        }
        if (present > spec.getMaxReplicas()) {
            return Optional.of(new ScalingPlan(
                    spec.getMaxReplicas(), "Current number of replicas above Spec.MaxReplicas", List.of()));
        }
        return present < least
                ? Optional.of(new ScalingPlan(least, "Current number of replicas below Spec.MinReplicas", List.of()))
                : Optional.empty();
    }

    /** @param recommended what {@code metric} asks for, which is not in the history yet */
    static ScalingPlan byMetrics(
            HorizontalPodAutoscalerSpec spec,
            int present,
            int recommended,
            String metric,
            ScalingHistory history,
            Instant now) {
        ScalingStabilizer sizing = ScalingStabilizer.of(spec, present, recommended, history, now);
        return new ScalingPlan(
                sizing.replicas(), reason(present, recommended, metric), List.of(sizing.steady(), sizing.limited()));
    }

    private static String reason(int present, int recommended, String metric) {
        if (recommended > present) {
            return metric + " above target";
        }
        // of the present size nobody has to be persuaded; former recommendations may change it all the same
        return recommended < present ? "All metrics below target" : "";
    }
}
