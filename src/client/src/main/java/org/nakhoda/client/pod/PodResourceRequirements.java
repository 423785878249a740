package org.nakhoda.client.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.pod.EffectivePodResources.InitContainer;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.api.pod.Requirements;
import org.nakhoda.api.pod.ResizableRequirements;

/** What a typed pod asks of its node: effective requests and limits, and the quality of service that follows from them. */
public final class PodResourceRequirements {
    private static final PodStatus NO_STATUS = new PodStatus();

    private PodResourceRequirements() {}

    /** With what the node has said about a resize. */
    public static EffectivePodResources of(Pod pod) {
        return of(pod.getSpec(), pod.getStatus() == null ? NO_STATUS : pod.getStatus());
    }

    /** By the specification alone, as a node takes a pod that is new to it. */
    public static EffectivePodResources of(PodSpec spec) {
        return of(spec, NO_STATUS);
    }

    /** The class that the pod was given when it was created. Its cgroup's path depends on it, so a later release must not change it. */
    public static QosClass qosClass(Pod pod) {
        String assigned = pod.getStatus() == null ? null : pod.getStatus().getQosClass();
        return Stream.of(QosClass.values())
                .filter(qosClass -> qosClass.text().equals(assigned))
                .findFirst()
                .orElseGet(() -> of(pod.getSpec()).qosClass());
    }

    private static EffectivePodResources of(PodSpec spec, PodStatus status) {
        return new EffectivePodResources(
                spec.getContainers().stream()
                        .map(container -> ofContainer(container, status.getContainerStatuses()))
                        .toList(),
                PodContainers.init(spec)
                        .map(container -> new InitContainer(
                                PodContainers.isSidecar(container),
                                ofContainer(container, status.getInitContainerStatuses())))
                        .toList(),
                Optional.ofNullable(spec.getResources())
                        .map(wanted -> resizable(wanted, status.getResources(), status.getAllocatedResources())),
                ResourceQuantities.of(spec.getOverhead()),
                resizeRefused(status));
    }

    private static ResizableRequirements ofContainer(Container container, List<ContainerStatus> statuses) {
        if (statuses != null) {
            for (ContainerStatus status : statuses) {
                if (container.getName().equals(status.getName())) {
                    return resizable(container.getResources(), status.getResources(), status.getAllocatedResources());
                }
            }
        }
        return ResizableRequirements.fixed(requirements(container));
    }

    private static ResizableRequirements resizable(
            ResourceRequirements wanted, ResourceRequirements applied, Map<String, Quantity> allocated) {
        return new ResizableRequirements(
                requirements(wanted),
                Optional.ofNullable(applied).map(PodResourceRequirements::requirements),
                ResourceQuantities.of(allocated));
    }

    /** What a container states for itself. */
    public static Requirements requirements(Container container) {
        return requirements(container.getResources());
    }

    /** What is stated for the pod itself. */
    public static Requirements requirements(PodSpec spec) {
        return requirements(spec.getResources());
    }

    private static Requirements requirements(ResourceRequirements resources) {
        return resources == null
                ? Requirements.NONE
                : new Requirements(
                        ResourceQuantities.of(resources.getRequests()), ResourceQuantities.of(resources.getLimits()));
    }

    private static boolean resizeRefused(PodStatus status) {
        return status.getConditions() != null
                && status.getConditions().stream()
                        .filter(condition -> "PodResizePending".equals(condition.getType()))
                        .findFirst()
                        .filter(condition -> "Infeasible".equals(condition.getReason()))
                        .isPresent();
    }
}
