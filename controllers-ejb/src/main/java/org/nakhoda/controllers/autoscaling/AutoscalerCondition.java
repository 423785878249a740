package org.nakhoda.controllers.autoscaling;

/** A condition that the status is to have. */
record AutoscalerCondition(String type, boolean holds, String reason, String message) {
    static final String SCALED_TO_ZERO = "ScaledToZero";

    static AutoscalerCondition ableToScale(boolean holds, String reason, String message) {
        return new AutoscalerCondition("AbleToScale", holds, reason, message);
    }

    static AutoscalerCondition active(boolean holds, String reason, String message) {
        return new AutoscalerCondition("ScalingActive", holds, reason, message);
    }

    static AutoscalerCondition scaledToZero(boolean holds) {
        return holds
                ? new AutoscalerCondition(
                        SCALED_TO_ZERO, true, "ScaledToZero", "the HPA controller scaled the workload to zero")
                : new AutoscalerCondition(
                        SCALED_TO_ZERO,
                        false,
                        "NotScaledToZero",
                        "the HPA controller did not scale the workload to zero");
    }

    static AutoscalerCondition limited(boolean holds, String reason, String message) {
        return new AutoscalerCondition("ScalingLimited", holds, reason, message);
    }
}
