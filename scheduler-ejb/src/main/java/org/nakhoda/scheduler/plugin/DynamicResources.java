package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.nakhoda.api.cel.ExpressionFault;
import org.nakhoda.client.meta.Owners;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.device.Allocation;
import org.nakhoda.scheduler.device.Allocator;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.device.DeviceId;
import org.nakhoda.scheduler.framework.Attempt;
import org.nakhoda.scheduler.framework.BindingPlugin;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.Decision;
import org.nakhoda.scheduler.framework.Feasibility;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.PostFilterPlugin;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.framework.WayOut;
import org.nakhoda.scheduler.snapshot.NodeFacts;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** Brings a pod to a node where its resource claims have their devices, or can get them; they do before the pod is bound. */
public final class DynamicResources implements FilterPlugin, ScorePlugin, PostFilterPlugin, BindingPlugin {
    /** As the API limits those for whom a claim is reserved. */
    private static final int MOST_CONSUMERS = 256;

    private static final Feasibility ELSEWHERE = Feasibility.unresolvable("resourceclaim not available on the node");
    private static final Feasibility NO_DEVICES = Feasibility.unresolvable("cannot allocate all claims");

    /** Writes claims. */
    @FunctionalInterface
    public interface Binder {
        /** Gives the claim these devices unless it has them, and reserves it for the pod. The cache knows it on return. */
        void bind(ObjectName claim, AllocationResult devices, PodInfo pod);
    }

    private final DeviceCache cache;
    private final Binder binder;

    /** What the claims of pods that are not bound yet have or will get, by the pod's uid. */
    private final Map<String, Map<ObjectName, AllocationResult>> promised = new ConcurrentHashMap<>();

    public DynamicResources(DeviceCache cache, Binder binder) {
        this.cache = cache;
        this.binder = binder;
    }

    /** @param settled the pod's claims that have their devices */
    private record Needs(Map<ObjectName, AllocationResult> settled, Allocator open) implements NodeFilter {
        @Override
        public Feasibility filter(NodeInfo node) {
            if (unreached(node).isPresent()) {
                return ELSEWHERE;
            }
            try {
                return open.on(node).isPresent() ? Feasibility.FITS : NO_DEVICES;
            } catch (ExpressionFault e) {
                return Feasibility.unresolvable("CEL runtime error: " + e.getMessage());
            }
        }

        Optional<ObjectName> unreached(NodeInfo node) {
            return settled.keySet().stream()
                    .filter(claim -> !DeviceCache.isReached(settled.get(claim), node))
                    .findFirst();
        }

        Optional<Allocation> allocation(NodeInfo node) {
            try {
                return open.on(node);
            } catch (ExpressionFault e) {
                return Optional.empty();
            }
        }

        @Override
        public String remedy(NodeInfo node) {
            return unreached(node)
                    .map(claim -> "it has to reach the devices that the claim " + claim.name() + " has")
                    .orElse("it needs free devices that the pod's claims select");
        }
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        return pod.spec().getResourceClaims().isEmpty() ? NodeFilter.SKIP : needs(pod);
    }

    private NodeFilter needs(PodInfo pod) {
        // before the cache is read, into which these pass
        Map<ObjectName, AllocationResult> ofOthers = new HashMap<>();
        promised.values().forEach(ofOthers::putAll);
        Map<ObjectName, AllocationResult> settled = new HashMap<>();
        List<ResourceClaim> open = new ArrayList<>();
        try {
            for (ResourceClaim claim : claims(pod)) {
                AllocationResult devices =
                        Optional.ofNullable(DeviceCache.allocation(claim)).orElse(ofOthers.get(ObjectName.of(claim)));
                if (DeviceCache.consumers(claim).size() >= MOST_CONSUMERS && !isReservedFor(claim, pod)) {
                    return new Refusal("resourceclaim in use");
                } else if (devices == null) {
                    open.add(claim);
                } else {
                    settled.put(ObjectName.of(claim), devices);
                }
            }
            Set<DeviceId> taken =
                    ofOthers.values().stream().flatMap(DeviceId::takenBy).collect(Collectors.toSet());
            return new Needs(settled, new Allocator(open, cache, taken));
        } catch (NoSuchElementException e) {
            return new Refusal(e.getMessage());
        }
    }

    private static boolean isReservedFor(ResourceClaim claim, PodInfo pod) {
        return DeviceCache.consumers(claim).stream()
                .anyMatch(consumer -> pod.uid().equals(consumer.getUid()));
    }

    /** @throws NoSuchElementException naming one that cannot be used */
    private List<ResourceClaim> claims(PodInfo pod) {
        Map<String, ResourceClaim> found = new LinkedHashMap<>();
        for (PodResourceClaim wanted : pod.spec().getResourceClaims()) {
            String name = wanted.getResourceClaimName() != null ? wanted.getResourceClaimName() : made(pod, wanted);
            if (name == null) {
                continue;
            }
            ObjectName whole = new ObjectName(pod.namespace(), name);
            ResourceClaim claim = cache.claim(whole)
                    .orElseThrow(() -> new NoSuchElementException("could not find ResourceClaim \"" + whole + "\""));
            if (Owners.isTerminating(claim)) {
                throw new NoSuchElementException("resourceclaim \"" + name + "\" is being deleted");
            }
            if (wanted.getResourceClaimName() == null
                    && !Owners.isControlledBy(claim, pod.wishes().pod())) {
                throw new NoSuchElementException(
                        "ResourceClaim " + whole + " was not created for pod " + pod + " (pod is not owner)");
            }
            found.put(name, claim);
        }
        return List.copyOf(found.values());
    }

    /** The name of the claim that was made of a template; null if none is needed. */
    private static String made(PodInfo pod, PodResourceClaim wanted) {
        return pod.wishes().pod().getStatus().getResourceClaimStatuses().stream()
                .filter(status -> status.getName().equals(wanted.getName()))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("pod \"" + pod + "\": ResourceClaim not created yet"))
                .getResourceClaimName();
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        if (preFilter(pod, snapshot) instanceof Needs needs && needs.open().hasAlternatives()) {
            long[] scores = ScorePlugin.each(
                    feasible,
                    node -> needs.allocation(node).map(Allocation::preference).orElse(0L));
            return Optional.of(ScorePlugin.scaleToMax(scores, false));
        }
        return Optional.empty();
    }

    /** A claim that nobody else uses, and that keeps the pod from a node, may get other devices. */
    @Override
    public WayOut postFilter(Attempt attempt, List<Decision.Rejection> rejections) {
        PodInfo pod = attempt.pod();
        for (Decision.Rejection rejection : rejections) {
            if (rejection.by() instanceof Needs needs) {
                Optional<ResourceClaim> idle = needs.unreached(rejection.of())
                        .filter(name -> promised.values().stream().noneMatch(claims -> claims.containsKey(name)))
                        .flatMap(cache::claim)
                        .filter(claim -> DeviceCache.consumers(claim).size() == (isReservedFor(claim, pod) ? 1 : 0));
                if (idle.isPresent()) {
                    return new WayOut.Deallocation(idle.get());
                }
            }
        }
        return new WayOut.None(
                pod.spec().getResourceClaims().isEmpty() ? "no new claims to deallocate" : "still not schedulable",
                true);
    }

    @Override
    public void reserve(PodInfo pod, NodeInfo node) {
        if (pod.spec().getResourceClaims().isEmpty()) {
            return;
        }
        if (!(needs(pod) instanceof Needs needs) || needs.unreached(node).isPresent()) {
            throw new IllegalStateException("the pod's resource claims have changed");
        }
        Map<ObjectName, AllocationResult> all = new HashMap<>(needs.settled());
        all.putAll(needs.allocation(node)
                .orElseThrow(() -> new IllegalStateException("the pod's devices cannot be had on this node any more"))
                .results());
        promised.put(pod.uid(), all);
    }

    @Override
    public CompletionStage<Void> preBind(PodInfo pod, String node) {
        promised.getOrDefault(pod.uid(), Map.of()).forEach((claim, devices) -> binder.bind(claim, devices, pod));
        return CompletableFuture.completedStage(null);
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
        if (event instanceof ClusterEvent.OfPod freed) {
            // its binding has failed; the claims of one that was bound tell of themselves
            return freed.any(other ->
                    other.wishes() != null && !other.spec().getResourceClaims().isEmpty());
        }
        return !(event instanceof ClusterEvent.NodeChanged node) || node.in(NodeFacts::labels);
    }
}
