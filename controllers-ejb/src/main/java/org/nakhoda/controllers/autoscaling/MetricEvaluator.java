package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatusBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricValueStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricValueStatusBuilder;
import java.util.Optional;
import org.nakhoda.controllers.scale.GoSelectorFormat;

/** What each kind of metric makes of its reading. */
final class MetricEvaluator {
    private record MetricResult(int replicas, MetricValueStatus current) {}

    private MetricEvaluator() {}

    static MetricReplicaProposal propose(MetricSpec spec, MetricReading reading, ScaleTarget workload)
            throws MetricUnavailableException {
        return switch (spec.getType()) {
            case "Resource" -> ofResource(spec, reading, workload);
            case "ContainerResource" -> ofContainer(spec, reading, workload);
            case "Pods" -> ofPods(spec, reading, workload);
            case "Object" -> ofObject(spec, reading, workload);
            case "External" -> ofExternal(spec, reading, workload);
            default -> throw new MetricUnavailableException("unknown metric source type " + spec.getType());
        };
    }

    private static MetricReplicaProposal ofResource(MetricSpec spec, MetricReading reading, ScaleTarget workload)
            throws MetricUnavailableException {
        String resource = spec.getResource().getName();
        MetricTarget target = spec.getResource().getTarget();
        MetricResult demand = use(resource, "", target, reading, workload);
        MetricStatus status = status(spec)
                .withNewResource()
                .withName(resource)
                .withCurrent(demand.current)
                .endResource()
                .build();
        return proposal(demand, name(resource, " resource", target), status);
    }

    private static MetricReplicaProposal ofContainer(MetricSpec spec, MetricReading reading, ScaleTarget workload)
            throws MetricUnavailableException {
        String resource = spec.getContainerResource().getName();
        String container = spec.getContainerResource().getContainer();
        MetricTarget target = spec.getContainerResource().getTarget();
        MetricResult demand = use(resource, container, target, reading, workload);
        MetricStatus status = status(spec)
                .withNewContainerResource()
                .withName(resource)
                .withContainer(container)
                .withCurrent(demand.current)
                .endContainerResource()
                .build();
        return proposal(demand, name(resource, " container resource", target), status);
    }

    private static String name(String resource, String source, MetricTarget target) {
        return target.getAverageValue() == null
                ? resource + source + " utilization (percentage of request)"
                : resource + " resource";
    }

    private static MetricResult use(
            String resource, String container, MetricTarget target, MetricReading reading, ScaleTarget workload)
            throws MetricUnavailableException {
        // that no pod is ready yet comes before what their containers lack
        PodsByMetricState groups =
                PodMetricReplicaCalculator.measured(workload, reading.pods(), resource.equals("cpu"));
        UsageRatioCalculator gauge;
        if (target.getAverageValue() != null) {
            gauge = UsageRatioCalculator.average(MilliValue.of(target.getAverageValue()));
        } else if (target.getAverageUtilization() != null) {
            gauge = UsageRatioCalculator.utilization(
                    target.getAverageUtilization(), PodResourceRequests.of(workload.pods(), resource, container));
        } else {
            throw noTarget();
        }
        PodMetricReplicaCalculator demand = PodMetricReplicaCalculator.of(workload, groups, gauge);
        return new MetricResult(
                demand.replicas(),
                new MetricValueStatusBuilder()
                        .withAverageUtilization(demand.level().utilization())
                        .withAverageValue(MilliValue.quantity(demand.level().average(), resource))
                        .build());
    }

    private static MetricUnavailableException noTarget() {
        return new MetricUnavailableException("the metric has no valid target");
    }

    private static MetricReplicaProposal ofPods(MetricSpec spec, MetricReading reading, ScaleTarget workload)
            throws MetricUnavailableException {
        MetricTarget target = spec.getPods().getTarget();
        if (target.getAverageValue() == null) {
            throw noTarget();
        }
        PodMetricReplicaCalculator demand = PodMetricReplicaCalculator.of(
                workload, reading.pods(), false, UsageRatioCalculator.average(MilliValue.of(target.getAverageValue())));
        MetricStatus status = status(spec)
                .withNewPods()
                .withMetric(spec.getPods().getMetric())
                .withNewCurrent()
                .withAverageValue(MilliValue.quantity(demand.level().average()))
                .endCurrent()
                .endPods()
                .build();
        return new MetricReplicaProposal(
                demand.replicas(), "pods metric " + spec.getPods().getMetric().getName(), status, Optional.empty());
    }

    private static MetricReplicaProposal ofObject(MetricSpec spec, MetricReading reading, ScaleTarget workload)
            throws MetricUnavailableException {
        MetricResult demand = total(spec.getObject().getTarget(), reading, workload);
        MetricStatus status = status(spec)
                .withNewObject()
                .withDescribedObject(spec.getObject().getDescribedObject())
                .withMetric(spec.getObject().getMetric())
                .withCurrent(demand.current)
                .endObject()
                .build();
        return proposal(
                demand,
                spec.getObject().getTarget().getAverageValue() == null
                        ? spec.getObject().getDescribedObject().getKind() + " metric "
                                + spec.getObject().getMetric().getName()
                        : external(spec.getObject().getMetric()),
                status);
    }

    private static MetricReplicaProposal ofExternal(MetricSpec spec, MetricReading reading, ScaleTarget workload)
            throws MetricUnavailableException {
        MetricResult demand = total(spec.getExternal().getTarget(), reading, workload);
        MetricStatus status = status(spec)
                .withNewExternal()
                .withMetric(spec.getExternal().getMetric())
                .withCurrent(demand.current)
                .endExternal()
                .build();
        return proposal(demand, external(spec.getExternal().getMetric()), status);
    }

    private static String external(MetricIdentifier metric) {
        return "external metric " + metric.getName() + "(" + GoSelectorFormat.of(metric.getSelector()) + ")";
    }

    private static MetricResult total(MetricTarget target, MetricReading reading, ScaleTarget workload)
            throws MetricUnavailableException {
        if (target.getAverageValue() != null) {
            ObjectMetricReplicaCalculator demand = ObjectMetricReplicaCalculator.ofAverage(
                    workload, reading.total(), MilliValue.of(target.getAverageValue()));
            return new MetricResult(
                    demand.replicas(),
                    new MetricValueStatusBuilder()
                            .withAverageValue(MilliValue.quantity(demand.shown()))
                            .build());
        }
        if (target.getValue() == null) {
            throw noTarget();
        }
        ObjectMetricReplicaCalculator demand =
                ObjectMetricReplicaCalculator.ofValue(workload, reading.total(), MilliValue.of(target.getValue()));
        return new MetricResult(
                demand.replicas(),
                new MetricValueStatusBuilder()
                        .withValue(MilliValue.quantity(demand.shown()))
                        .build());
    }

    private static MetricStatusBuilder status(MetricSpec spec) {
        return new MetricStatusBuilder().withType(spec.getType());
    }

    private static MetricReplicaProposal proposal(MetricResult demand, String metric, MetricStatus status) {
        return new MetricReplicaProposal(demand.replicas, metric, status, Optional.empty());
    }
}
