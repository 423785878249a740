package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatusBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricValueStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricValueStatusBuilder;
import java.util.Optional;
import org.nakhoda.controllers.scale.GoText;

/** What each kind of metric makes of its reading. */
final class MetricRules {
    private record Demand(int replicas, MetricValueStatus current) {}

    private MetricRules() {}

    static Proposal propose(MetricSpec spec, Reading reading, Workload workload) throws Unmeasurable {
        return switch (spec.getType()) {
            case "Resource" -> ofResource(spec, reading, workload);
            case "ContainerResource" -> ofContainer(spec, reading, workload);
            case "Pods" -> ofPods(spec, reading, workload);
            case "Object" -> ofObject(spec, reading, workload);
            case "External" -> ofExternal(spec, reading, workload);
            default -> throw new Unmeasurable("there is no metric source " + spec.getType());
        };
    }

    private static Proposal ofResource(MetricSpec spec, Reading reading, Workload workload) throws Unmeasurable {
        String resource = spec.getResource().getName();
        MetricTarget target = spec.getResource().getTarget();
        Demand demand = use(resource, "", target, reading, workload);
        MetricStatus status = status(spec)
                .withNewResource()
                .withName(resource)
                .withCurrent(demand.current)
                .endResource()
                .build();
        return proposal(demand, name(resource, " resource", target), status);
    }

    private static Proposal ofContainer(MetricSpec spec, Reading reading, Workload workload) throws Unmeasurable {
        String resource = spec.getContainerResource().getName();
        String container = spec.getContainerResource().getContainer();
        MetricTarget target = spec.getContainerResource().getTarget();
        Demand demand = use(resource, container, target, reading, workload);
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

    private static Demand use(
            String resource, String container, MetricTarget target, Reading reading, Workload workload)
            throws Unmeasurable {
        // that no pod is ready yet comes before what their containers lack
        PodGroups groups = PodDemand.measured(workload, reading.pods(), resource.equals("cpu"));
        Gauge gauge;
        if (target.getAverageValue() != null) {
            gauge = Gauge.average(Milli.of(target.getAverageValue()));
        } else if (target.getAverageUtilization() != null) {
            gauge = Gauge.utilization(
                    target.getAverageUtilization(), Requests.of(workload.pods(), resource, container));
        } else {
            throw noTarget();
        }
        PodDemand demand = PodDemand.of(workload, groups, gauge);
        return new Demand(
                demand.replicas(),
                new MetricValueStatusBuilder()
                        .withAverageUtilization(demand.level().utilization())
                        .withAverageValue(Milli.quantity(demand.level().average(), resource))
                        .build());
    }

    private static Unmeasurable noTarget() {
        return new Unmeasurable("the metric has no target that fits it");
    }

    private static Proposal ofPods(MetricSpec spec, Reading reading, Workload workload) throws Unmeasurable {
        MetricTarget target = spec.getPods().getTarget();
        if (target.getAverageValue() == null) {
            throw noTarget();
        }
        PodDemand demand =
                PodDemand.of(workload, reading.pods(), false, Gauge.average(Milli.of(target.getAverageValue())));
        MetricStatus status = status(spec)
                .withNewPods()
                .withMetric(spec.getPods().getMetric())
                .withNewCurrent()
                .withAverageValue(Milli.quantity(demand.level().average()))
                .endCurrent()
                .endPods()
                .build();
        return new Proposal(
                demand.replicas(), "pods metric " + spec.getPods().getMetric().getName(), status, Optional.empty());
    }

    private static Proposal ofObject(MetricSpec spec, Reading reading, Workload workload) throws Unmeasurable {
        Demand demand = total(spec.getObject().getTarget(), reading, workload);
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

    private static Proposal ofExternal(MetricSpec spec, Reading reading, Workload workload) throws Unmeasurable {
        Demand demand = total(spec.getExternal().getTarget(), reading, workload);
        MetricStatus status = status(spec)
                .withNewExternal()
                .withMetric(spec.getExternal().getMetric())
                .withCurrent(demand.current)
                .endExternal()
                .build();
        return proposal(demand, external(spec.getExternal().getMetric()), status);
    }

    private static String external(MetricIdentifier metric) {
        return "external metric " + metric.getName() + "(" + GoText.of(metric.getSelector()) + ")";
    }

    private static Demand total(MetricTarget target, Reading reading, Workload workload) throws Unmeasurable {
        if (target.getAverageValue() != null) {
            TotalDemand demand = TotalDemand.ofAverage(workload, reading.total(), Milli.of(target.getAverageValue()));
            return new Demand(
                    demand.replicas(),
                    new MetricValueStatusBuilder()
                            .withAverageValue(Milli.quantity(demand.shown()))
                            .build());
        }
        if (target.getValue() == null) {
            throw noTarget();
        }
        TotalDemand demand = TotalDemand.ofValue(workload, reading.total(), Milli.of(target.getValue()));
        return new Demand(
                demand.replicas(),
                new MetricValueStatusBuilder()
                        .withValue(Milli.quantity(demand.shown()))
                        .build());
    }

    private static MetricStatusBuilder status(MetricSpec spec) {
        return new MetricStatusBuilder().withType(spec.getType());
    }

    private static Proposal proposal(Demand demand, String metric, MetricStatus status) {
        return new Proposal(demand.replicas, metric, status, Optional.empty());
    }
}
