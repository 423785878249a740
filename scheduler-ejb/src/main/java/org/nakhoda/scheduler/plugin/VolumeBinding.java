package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.config.scheduler.UtilizationShape;
import org.nakhoda.scheduler.framework.BindingPlugin;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/**
 * Brings a pod to a node that reaches its volumes. Claims that wait for their first consumer get theirs after the node was
 * chosen and before the pod is bound.
 */
public final class VolumeBinding implements FilterPlugin, ScorePlugin, BindingPlugin {
    /** Has claims bound to volumes of a node. */
    @FunctionalInterface
    public interface Binder {
        /** @return completes when all of the claims are bound, and exceptionally if one cannot be */
        CompletionStage<Void> bind(List<ClaimBindingChoice> choices, String node, Duration timeout);
    }

    static final Set<ClusterEvent.Kind> WAKES_ON = Set.of(
            ClusterEvent.Kind.NODE, ClusterEvent.Kind.CLAIM, ClusterEvent.Kind.STORAGE, ClusterEvent.Kind.POD_FREED);

    private final StorageLister storage;
    private final Binder binder;
    private final Duration timeout;
    private final UtilizationShape shape;

    /** By the uids of pods that are not bound yet. */
    private final Map<String, VolumeReservation> promised = new ConcurrentHashMap<>();

    private record VolumeReservation(NodeInfo node, List<ClaimBindingChoice> choices) {}

    /** @param timeout for claims to be bound */
    public VolumeBinding(StorageLister storage, Binder binder, Duration timeout, UtilizationShape shape) {
        this.shape = shape;
        this.storage = storage;
        this.binder = binder;
        this.timeout = timeout;
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        if (pod.claims().isEmpty()) {
            return NodeFilter.SKIP;
        }
        Optional<String> fault =
                pod.claims().stream().flatMap(use -> fault(pod, use).stream()).findFirst();
        if (fault.isPresent()) {
            return new PodRejection(fault.get());
        }
        Optional<PodVolumeRequirements> needs = needs(pod);
        return needs.isEmpty() ? new PodRejection("pod has unbound immediate PersistentVolumeClaims") : needs.get();
    }

    private Optional<String> fault(PodInfo pod, PodVolumeClaims.Use use) {
        String named = "persistentvolumeclaim \"" + use.claim().name() + "\"";
        Optional<PersistentVolumeClaim> claim = storage.claim(use.claim());
        if (claim.isEmpty()) {
            return Optional.of(
                    use.ephemeral()
                            ? "waiting for ephemeral volume controller to create the " + named
                            : named + " not found");
        }
        if (OwnerReferences.isTerminating(claim.get())) {
            return Optional.of(named + " is being deleted");
        }
        if (claim.get().getStatus() != null
                && "Lost".equals(claim.get().getStatus().getPhase())) {
            return Optional.of(named + " bound to non-existent persistentvolume \""
                    + Objects.requireNonNullElse(claim.get().getSpec().getVolumeName(), "") + "\"");
        }
        boolean foreign = use.ephemeral()
                && OwnerReferences.controllerOf(claim.get())
                        .filter(owner -> owner.getUid().equals(pod.uid()))
                        .isEmpty();
        return foreign
                ? Optional.of("PVC " + use.claim() + " was not created for pod " + pod.namespace() + "/" + pod.name()
                        + " (pod is not owner)")
                : Optional.empty();
    }

    private Optional<PodVolumeRequirements> needs(PodInfo pod) {
        return PodVolumeRequirements.of(
                pod,
                storage,
                promised.values().stream()
                        .flatMap(promise -> promise.choices().stream())
                        .toList());
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        if (pod.claims().isEmpty()) {
            return Optional.empty();
        }
        return needs(pod)
                .filter(needs -> !needs.open().isEmpty())
                .map(needs -> ScorePlugin.each(feasible, node -> StorageCapacityScore.of(needs, node, shape)))
                .filter(scores -> Arrays.stream(scores).anyMatch(score -> score > 0));
    }

    @Override
    public void reserve(PodInfo pod, NodeInfo node) {
        if (!pod.claims().isEmpty()) {
            PodVolumeRequirements needs = needs(pod)
                    .filter(now -> now.filter(node).equals(FilterResult.FITS))
                    .orElseThrow(
                            () -> new IllegalStateException("the pod's volumes are no longer available on this node"));
            promised.put(pod.uid(), new VolumeReservation(node, needs.choose(node)));
        }
    }

    @Override
    public CompletionStage<Void> preBind(PodInfo pod, String node) {
        VolumeReservation promise = promised.get(pod.uid());
        return promise == null || promise.choices().isEmpty()
                ? CompletableFuture.completedStage(null)
                : binder.bind(promise.choices(), node, timeout).thenRun(() -> requireReached(pod, promise.node()));
    }

    /** While a claim waited it may have got another volume than the one that was meant for it. */
    private void requireReached(PodInfo pod, NodeInfo node) {
        if (needs(pod).flatMap(needs -> needs.unreached(node).findAny()).isPresent()) {
            throw new IllegalStateException(
                    "the pod's claims were bound to volumes that are not accessible from this node");
        }
    }

    @Override
    public void release(PodInfo pod) {
        promised.remove(pod.uid());
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return WAKES_ON;
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return concerns(event, pod);
    }

    /** Whether an event may have to do with a pod's volumes. */
    static boolean concerns(ClusterEvent event, PodInfo pod) {
        if (event instanceof ClusterEvent.ClaimChanged changed) {
            return pod.claims().stream().anyMatch(use -> use.claim().equals(changed.claim()));
        }
        if (event instanceof ClusterEvent.PodChanged freed) {
            return freed.any(other -> !other.claims().isEmpty());
        }
        return !(event instanceof ClusterEvent.NodeChanged node) || node.in(NodeAttributes::labels);
    }
}
