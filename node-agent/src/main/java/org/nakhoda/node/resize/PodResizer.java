package org.nakhoda.node.resize;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.pod.Requirements;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.cgroup.PodCgroupLimits;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.container.LinuxResources;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.LinuxContainerResources;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.status.NodeOwnedConditions;

/**
 * Carries out a pod's in-place resize: from the desired resources, through the allocated ones, to those in its cgroups. It belongs to the
 * pod's loop. What it remembers is in the pod's status, too, from which another agent takes it.
 */
public final class PodResizer {

    private final Dependencies dependencies;

    /** Of the running containers, by id. */
    private final Map<String, ResourceRequirements> applied = new HashMap<>();

    private Optional<ResourceRequirements> appliedToPod = Optional.empty();
    private Optional<PodResourceAllocations.Pending> pending = Optional.empty();
    private Optional<String> fault = Optional.empty();
    private PodResourceSizes granted;
    private boolean underWay;
    private boolean hasCgroup;

    /** What all pods' resizes share. */
    public record Dependencies(
            PodResourceAllocations allocations,
            CriClient cri,
            PodCgroups cgroups,
            LinuxResources resources,
            PodEvents events,
            OperationMetrics activity) {}

    public PodResizer(Dependencies dependencies) {
        this.dependencies = dependencies;
    }

    /** @return the pod with the sizes that it is granted, which is the one to run */
    public Pod settle(Pod wanted) {
        PodResourceSizes before = granted == null ? PodResourceSizes.reportedIn(wanted) : granted;
        PodResourceAllocations.Allocation now = dependencies.allocations.settle(wanted);
        if (!before.areThoseOf(now.granted())) {
            dependencies.events.normal(
                    wanted, "", "ResizeStarted", ResizeMessages.of("started", now.granted(), Optional.empty()));
            underWay = true;
        }
        if (!now.pending()
                .map(PodResourceAllocations.Pending::infeasible)
                .equals(pending.map(PodResourceAllocations.Pending::infeasible))) {
            now.pending()
                    .ifPresent(why -> dependencies.events.warning(
                            wanted,
                            "",
                            "Resize" + reason(why),
                            ResizeMessages.of(reason(why), wanted, Optional.of(why.message()))));
        }
        pending = now.pending();
        granted = PodResourceSizes.wantedBy(now.granted());
        return now.granted();
    }

    private static String reason(PodResourceAllocations.Pending why) {
        return why.infeasible() ? "Infeasible" : "Deferred";
    }

    /** A container that is new has the size that was granted when it started. */
    private ResourceRequirements appliedTo(RuntimeContainer running, Container container, Pod pod) {
        return applied.computeIfAbsent(running.id(), id -> PodResourceSizes.statuses(pod)
                .filter(status -> status.getResources() != null
                        && String.valueOf(status.getContainerID()).endsWith("://" + id))
                .map(ContainerStatus::getResources)
                .findFirst()
                .orElse(PodResourceSizes.of(container)));
    }

    /** The sizes that the pod's containers have in the kernel, or would get. */
    private PodResourceSizes inForce(Pod pod, PodRuntimeState runtime) {
        applied.keySet()
                .retainAll(runtime.alive().stream().map(RuntimeContainer::id).toList());
        if (runtime.alive().isEmpty()) {
            appliedToPod = Optional.of(PodResourceSizes.own(pod));
        } else if (appliedToPod.isEmpty()) {
            appliedToPod = Optional.of(PodResourceSizes.reportedIn(pod).ofPod());
        }
        return new PodResourceSizes(
                PodResourceSizes.containers(pod)
                        .collect(Collectors.toMap(Container::getName, container -> runtime.latest(container.getName())
                                .filter(RuntimeContainer::running)
                                .map(running -> appliedTo(running, container, pod))
                                .orElse(PodResourceSizes.of(container)))),
                appliedToPod.orElseThrow());
    }

    /**
     * Brings the pod's control group and its running containers to their sizes. The group grows before its containers and shrinks
     * after them; of those, the ones that shrink come first.
     *
     * @param pod as {@link #settle} gave it
     * @return false if it is to be tried again soon
     */
    public boolean apply(Pod pod, PodRuntimeState runtime) throws IOException {
        PodResourceSizes inForce = inForce(pod, runtime);
        if (!inForce.areThoseOf(pod)) {
            limit(pod, PodCgroupLimits.of(pod).orMore(PodCgroupLimits.of(inForce.givenTo(pod))));
            Optional<String> found = podUsesMore(pod, runtime, inForce).or(() -> update(pod, runtime, inForce));
            if (found.isPresent() && fault.isEmpty()) {
                dependencies.events.warning(pod, "", "ResizeError", ResizeMessages.of("error", pod, found));
            }
            fault = found;
            if (!inForce(pod, runtime).areThoseOf(pod)) {
                return fault.isEmpty();
            }
        }
        fault = Optional.empty();
        limit(pod, PodCgroupLimits.of(pod));
        if (underWay) {
            dependencies.events.normal(
                    pod, "", "ResizeCompleted", ResizeMessages.of("completed", pod, Optional.empty()));
            underWay = false;
        }
        return true;
    }

    private void limit(Pod pod, PodCgroupLimits limits) throws IOException {
        long began = System.nanoTime();
        dependencies.cgroups.ensure(
                pod.getMetadata().getUid(),
                PodResourceRequirements.qosClass(pod),
                dependencies.allocations.withOwnProcessors(pod).isEmpty() ? limits : limits.unthrottled());
        dependencies.activity.ended(OperationMetrics.Kind.CGROUP, hasCgroup ? "update" : "create", began);
        hasCgroup = true;
    }

    /** @return what has kept a container from its size */
    private Optional<String> update(Pod pod, PodRuntimeState runtime, PodResourceSizes inForce) {
        PodResourceSizes wanted = PodResourceSizes.wantedBy(pod);
        Function<Container, Long> growth = container -> memory(wanted, container) - memory(inForce, container);
        List<Container> changed = PodResourceSizes.containers(pod)
                .filter(container -> !inForce.limits(container).equals(wanted.limits(container))
                        || !PodResourceSizes.amounts(inForce.byContainer().get(container.getName()))
                                .equals(PodResourceRequirements.requirements(container)))
                .sorted(Comparator.comparing(growth))
                .toList();
        try {
            for (Container container : changed) {
                Optional<RuntimeContainer> running = runtime.latest(container.getName())
                        .filter(one -> one.running() && !one.isOutdatedBy(pod, container));
                if (running.isEmpty()) {
                    continue;
                }
                long limit = memory(wanted, container);
                long used = limit == 0 || growth.apply(container) == 0 ? 0 : memoryOf(running.get());
                if (used > limit) {
                    return Optional.of(belowUse("container \"" + container.getName() + "\"", limit, used));
                }
                LinuxContainerResources.Builder resources = dependencies.resources.of(pod, container).toBuilder();
                if (dependencies.allocations.withOwnProcessors(pod).contains(container.getName())) {
                    resources.clearCpuQuota();
                }
                dependencies.cri.updateContainerResources(running.get().id(), resources.build());
                applied.put(running.get().id(), PodResourceSizes.of(container));
            }
            // one that is still to end has the pod's former limit, and the group cannot shrink below it
            if (!restartsSome(pod, runtime)) {
                appliedToPod = Optional.of(wanted.ofPod());
            }
            return Optional.empty();
        } catch (CriException e) {
            return Optional.of(e.getMessage());
        }
    }

    private static long memory(PodResourceSizes sizes, Container container) {
        return sizes.limits(container).get("memory").value();
    }

    /**
     * Control groups v2 would take such a limit, and kill for it. A pod can use more than its containers together: what one that has
     * ended wrote to a volume in memory still counts. A container that is about to be made anew gives back what it has.
     */
    private Optional<String> podUsesMore(Pod pod, PodRuntimeState runtime, PodResourceSizes inForce) {
        long limit = PodCgroupLimits.of(pod).memoryBytes();
        if (limit == 0
                || restartsSome(pod, runtime)
                || limit == PodCgroupLimits.of(inForce.givenTo(pod)).memoryBytes()) {
            return Optional.empty();
        }
        long used = dependencies.cgroups.workingSet(pod.getMetadata().getUid(), PodResourceRequirements.qosClass(pod));
        return used > limit ? Optional.of(belowUse("pod", limit, used)) : Optional.empty();
    }

    private static boolean restartsSome(Pod pod, PodRuntimeState runtime) {
        return PodResourceSizes.containers(pod).anyMatch(container -> runtime.latest(container.getName())
                .filter(one -> one.running() && one.isOutdatedBy(pod, container))
                .isPresent());
    }

    private static String belowUse(String whose, long limit, long used) {
        return "cannot decrease memory limits: attempting to set " + whose + " memory limit (" + limit
                + ") below current usage (" + used + ")";
    }

    private long memoryOf(RuntimeContainer running) {
        return dependencies.cri.containerStats().stream()
                .filter(stats -> stats.getAttributes().getId().equals(running.id()))
                .mapToLong(stats -> stats.getMemory().getWorkingSetBytes().getValue())
                .sum();
    }

    /** Adds sizes and conditions to a status that nobody else has yet. */
    public void report(Pod pod, PodRuntimeState runtime, PodStatus status, Instant now) {
        PodResourceSizes inForce = inForce(pod, runtime);
        PodResourceSizes wanted = PodResourceSizes.wantedBy(pod);
        Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .filter(container -> container.getContainerID() != null)
                .forEach(container -> {
                    container.setAllocatedResources(
                            wanted.byContainer().get(container.getName()).getRequests());
                    container.setResources(inForce.byContainer().get(container.getName()));
                });
        if (!PodResourceSizes.amounts(inForce.ofPod()).equals(Requirements.NONE)) {
            status.setAllocatedResources(wanted.ofPod().getRequests());
            status.setResources(inForce.ofPod());
        } else {
            status.setAllocatedResources(PodResourceSizes.total(pod).getRequests());
            status.setResources(PodResourceSizes.total(inForce.givenTo(pod)));
        }
        List<PodCondition> conditions = new ArrayList<>(status.getConditions());
        conditions.removeIf(one -> NodeOwnedConditions.PASSING.contains(one.getType()));
        BiFunction<String, Optional<String>, PodConditionBuilder> holding = (type, message) -> new PodConditionBuilder()
                .withType(type)
                .withStatus(ConditionAccessor.TRUE)
                .withMessage(message.orElse(null))
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .withLastTransitionTime(status.getConditions().stream()
                        .filter(one -> one.getType().equals(type))
                        .map(PodCondition::getLastTransitionTime)
                        .findFirst()
                        .orElse(Timestamps.time(now)));
        if (!runtime.alive().isEmpty()) {
            pending.ifPresent(
                    why -> conditions.add(holding.apply(NodeOwnedConditions.RESIZE_PENDING, Optional.of(why.message()))
                            .withReason(reason(why))
                            .build()));
        }
        if (!inForce.areThoseOf(pod)) {
            conditions.add(holding.apply(NodeOwnedConditions.RESIZE_IN_PROGRESS, fault)
                    .withReason(fault.isPresent() ? "Error" : null)
                    .build());
        }
        status.setConditions(conditions);
    }
}
