package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerConditionBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatusBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import java.time.Instant;
import java.util.List;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;

/** The status of an autoscaler while it is looked at: the last one with what turns up. For one thread. */
final class AutoscalerStatusBuilder {
    private static final ConditionAccessor<HorizontalPodAutoscalerCondition> CONDITIONS = new ConditionAccessor<>(
            HorizontalPodAutoscalerCondition::getType,
            HorizontalPodAutoscalerCondition::getStatus,
            HorizontalPodAutoscalerCondition::getLastTransitionTime,
            (condition, time) -> new HorizontalPodAutoscalerConditionBuilder(condition)
                    .withLastTransitionTime(time)
                    .build());

    private final HorizontalPodAutoscalerStatus status;
    private final Instant now;

    AutoscalerStatusBuilder(HorizontalPodAutoscaler autoscaler, Instant now) {
        HorizontalPodAutoscalerStatus last = autoscaler.getStatus();
        this.status = last == null
                ? new HorizontalPodAutoscalerStatus()
                : new HorizontalPodAutoscalerStatusBuilder(last).build();
        this.now = now;
        status.setObservedGeneration(autoscaler.getMetadata().getGeneration());
    }

    void add(AutoscalerCondition remark) {
        status.setConditions(CONDITIONS.with(
                status.getConditions(),
                new HorizontalPodAutoscalerConditionBuilder()
                        .withType(remark.type())
                        .withStatus(remark.holds() ? ConditionAccessor.TRUE : ConditionAccessor.FALSE)
                        .withReason(remark.reason())
                        .withMessage(remark.message())
                        .withLastTransitionTime(Timestamps.time(now))
                        .build()));
    }

    /** The target's size, and what its metrics say; no metrics if nobody has looked at them. */
    void found(int replicas, List<MetricStatus> metrics) {
        status.setCurrentReplicas(replicas);
        status.setCurrentMetrics(metrics);
    }

    boolean wasScaledToZero() {
        return CONDITIONS.is(status.getConditions(), AutoscalerCondition.SCALED_TO_ZERO, ConditionAccessor.TRUE);
    }

    void wants(int replicas) {
        status.setDesiredReplicas(replicas);
    }

    void resized() {
        status.setLastScaleTime(Timestamps.time(now));
    }

    HorizontalPodAutoscalerStatus status() {
        return status;
    }
}
