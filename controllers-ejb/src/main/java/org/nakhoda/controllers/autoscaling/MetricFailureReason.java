package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import java.util.Map;
import org.nakhoda.controllers.scale.GoSelectorFormat;

/**
 * Why a metric says nothing, in the words that Kubernetes has for it: they are what people search for.
 *
 * @param message what went wrong
 * @param summary the same for a reader who does not know which metric it is about
 */
record MetricFailureReason(String reason, String message, String summary) {
    private static final Map<String, String> REASONS = Map.of(
            "Resource", "FailedGetResourceMetric",
            "ContainerResource", "FailedGetContainerResourceMetric",
            "Pods", "FailedGetPodsMetric",
            "Object", "FailedGetObjectMetric",
            "External", "FailedGetExternalMetric");

    static MetricFailureReason of(MetricSpec spec, String why) {
        String message = action(spec) + why;
        return new MetricFailureReason(
                REASONS.getOrDefault(spec.getType(), "InvalidMetricSourceType"),
                message,
                "failed to get " + subject(spec) + " metric value: " + message);
    }

    private static String subject(MetricSpec spec) {
        return switch (spec.getType()) {
            case "Resource" -> spec.getResource().getName() + " resource";
            case "ContainerResource" -> spec.getContainerResource().getContainer() + " container";
            case "External" -> spec.getExternal().getMetric().getName() + " external";
            case "Object" -> "object";
            default -> "pods";
        };
    }

    private static String action(MetricSpec spec) {
        return switch (spec.getType()) {
            case "Resource" ->
                use(spec.getResource().getName(), spec.getResource().getTarget());
            case "ContainerResource" ->
                use(
                        spec.getContainerResource().getName(),
                        spec.getContainerResource().getTarget());
            case "External" -> {
                String name = spec.getExternal().getMetric().getName();
                yield spec.getExternal().getTarget().getAverageValue() == null
                        ? "failed to get external metric " + name + ": "
                        : "failed to get " + name + " external metric: ";
            }
            case "Object" ->
                spec.getObject().getTarget().getAverageValue() == null
                        ? ""
                        : "failed to get " + spec.getObject().getMetric().getName() + " object metric: ";
            default -> "";
        };
    }

    private static String use(String resource, MetricTarget target) {
        return "failed to get " + resource + (target.getAverageValue() == null ? " utilization: " : " usage: ");
    }

    /** What could not be read, before the reason. */
    static String unread(MetricSpec spec, String namespace) {
        return switch (spec.getType()) {
            case "Resource" -> ofResource(spec.getResource().getName());
            case "ContainerResource" -> ofResource(spec.getContainerResource().getName());
            case "External" ->
                "unable to get external metric " + namespace + "/"
                        + spec.getExternal().getMetric().getName() + "/"
                        + GoSelectorFormat.of(spec.getExternal().getMetric().getSelector())
                        + ": ";
            case "Object" -> ofCustom(spec.getObject().getMetric().getName());
            default -> ofCustom(spec.getPods().getMetric().getName());
        };
    }

    private static String ofResource(String resource) {
        return "unable to get metrics for resource " + resource + ": ";
    }

    private static String ofCustom(String metric) {
        return "unable to get metric " + metric + ": ";
    }

    AutoscalerCondition remark() {
        return AutoscalerCondition.active(false, reason, "the HPA was unable to compute the replica count: " + message);
    }
}
