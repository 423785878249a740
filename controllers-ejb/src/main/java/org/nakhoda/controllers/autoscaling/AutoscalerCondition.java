package org.nakhoda.controllers.autoscaling;

/** A condition that the status is to have. */
record AutoscalerCondition(String type, boolean holds, String reason, String message) {
    static AutoscalerCondition ableToScale(boolean holds, String reason, String message) {
        return new AutoscalerCondition("AbleToScale", holds, reason, message);
    }

    static AutoscalerCondition active(boolean holds, String reason, String message) {
        return new AutoscalerCondition("ScalingActive", holds, reason, message);
    }

    static AutoscalerCondition limited(boolean holds, String reason, String message) {
        return new AutoscalerCondition("ScalingLimited", holds, reason, message);
    }
}
