package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.device.DeviceAllocation;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.device.ExtendedResourceClaim;
import org.nakhoda.scheduler.framework.BindingPlugin;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.PostFilterPlugin;
import org.nakhoda.scheduler.framework.PostFilterResult;
import org.nakhoda.scheduler.framework.SchedulingAttempt;
import org.nakhoda.scheduler.framework.SchedulingDecision;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/**
 * Brings a pod to a node where its resource claims have their devices, or can get them; they do before the pod is bound. An extended
 * resource that a class of devices serves gets a claim of the scheduler's making, on nodes that do not have it themselves.
 */
public final class DynamicResources implements FilterPlugin, ScorePlugin, PostFilterPlugin, BindingPlugin {
    /** Writes claims. The cache knows what was written on return. */
    public interface Binder {
        /** Makes the claim unless it is there, and names it in the pod's status. */
        void make(ExtendedResourceClaim extended, PodInfo pod);

        /** Gives the claim these devices unless it has them, and reserves it for the pod. */
        void bind(ObjectName claim, AllocationResult devices, PodInfo pod);
    }

    private final DeviceCache cache;
    private final Binder binder;
    private final Duration bindingTimeout;

    /** To pods that are not bound yet, by their uids. */
    private final Map<String, PodDeviceRequirements.DeviceReservation> promised = new ConcurrentHashMap<>();

    /** @param bindingTimeout for devices that a driver has to attach */
    public DynamicResources(DeviceCache cache, Binder binder, Duration bindingTimeout) {
        this.cache = cache;
        this.binder = binder;
        this.bindingTimeout = bindingTimeout;
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        return PodDeviceRequirements.concern(pod, cache) ? needs(pod) : NodeFilter.SKIP;
    }

    private NodeFilter needs(PodInfo pod) {
        Map<ObjectName, AllocationResult> ofOthers = new HashMap<>();
        promised.values().forEach(promise -> ofOthers.putAll(promise.devices()));
        try {
            return new PodDeviceRequirements(pod, cache, ofOthers);
        } catch (NoSuchElementException e) {
            return new PodRejection(e.getMessage());
        }
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        if (preFilter(pod, snapshot) instanceof PodDeviceRequirements needs && needs.hasAlternatives()) {
            long[] scores = ScorePlugin.each(feasible, node -> needs.allocation(node)
                    .map(DeviceAllocation::preference)
                    .orElse(0L));
            return Optional.of(ScorePlugin.scaleToMax(scores, false));
        }
        return Optional.empty();
    }

    /** A claim that nobody else uses, and that keeps the pod from a node, may get other devices. */
    @Override
    public PostFilterResult postFilter(SchedulingAttempt attempt, List<SchedulingDecision.Rejection> rejections) {
        PodInfo pod = attempt.pod();
        for (SchedulingDecision.Rejection rejection : rejections) {
            if (rejection.by() instanceof PodDeviceRequirements needs) {
                Optional<ResourceClaim> idle = needs.hindrance(rejection.of())
                        .filter(name -> promised.values().stream()
                                .noneMatch(one -> one.devices().containsKey(name)))
                        .flatMap(cache::claim)
                        .filter(claim -> DeviceCache.consumers(claim).size()
                                == (PodDeviceRequirements.isReservedFor(claim, pod) ? 1 : 0));
                if (idle.isPresent()) {
                    return new PostFilterResult.Deallocation(idle.get());
                }
            }
        }
        return new PostFilterResult.None(
                PodDeviceRequirements.concern(pod, cache) ? "still not schedulable" : "no new claims to deallocate",
                true);
    }

    @Override
    public void reserve(PodInfo pod, NodeInfo node) {
        if (!PodDeviceRequirements.concern(pod, cache)) {
            return;
        }
        if (!(needs(pod) instanceof PodDeviceRequirements needs)) {
            throw new IllegalStateException("the pod's resource claims have changed");
        }
        promised.put(
                pod.uid(),
                needs.promise(node)
                        .orElseThrow(() ->
                                new IllegalStateException("the pod's devices are no longer available on this node")));
    }

    @Override
    public CompletionStage<Void> preBind(PodInfo pod, String node) {
        PodDeviceRequirements.DeviceReservation promise = promised.get(pod.uid());
        if (promise == null) {
            return CompletableFuture.completedStage(null);
        }
        promise.extended().ifPresent(extended -> binder.make(extended, pod));
        promise.devices().forEach((claim, devices) -> binder.bind(claim, devices, pod));
        return BindingPlugin.all(promise.devices().keySet().stream()
                .map(claim -> cache.preparations().ready(claim, bindingTimeout))
                .toList());
    }

    @Override
    public void release(PodInfo pod) {
        promised.remove(pod.uid());
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(ClusterEvent.Kind.NODE, ClusterEvent.Kind.DEVICES, ClusterEvent.Kind.POD_FREED);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        if (event instanceof ClusterEvent.PodChanged freed) {
            // its binding has failed; the claims of one that was bound tell of themselves
            return freed.any(other -> other.wishes() != null && PodDeviceRequirements.concern(other, cache));
        }
        return !(event instanceof ClusterEvent.NodeChanged node)
                || node.in(NodeAttributes::labels)
                || node.in(NodeAttributes::allocatable);
    }
}
