package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.volume.StorageClasses;
import org.nakhoda.client.volume.VolumeMatcher;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;

/**
 * What a pod's claims ask of its node.
 *
 * @param bound the volumes that the pod has already
 * @param missing whether a claim is bound to a volume that does not exist
 * @param open the claims that get their volumes only where the pod goes
 * @param volumes all that no other claim is about to get, if there are open claims
 */
record PodVolumeRequirements(
        List<PersistentVolume> bound, boolean missing, List<UnboundClaim> open, List<PersistentVolume> volumes)
        implements FilterPlugin.NodeFilter {

    /**
     * @param promised what was chosen for pods that are not bound yet
     * @return empty if a claim does not wait for a node, and yet has no volume
     */
    static Optional<PodVolumeRequirements> of(PodInfo pod, StorageLister storage, List<ClaimBindingChoice> promised) {
        List<PersistentVolume> bound = new ArrayList<>();
        List<UnboundClaim> open = new ArrayList<>();
        boolean missing = false;
        for (PersistentVolumeClaim claim : storage.claims(pod)) {
            String named = claim.getSpec().getVolumeName();
            if (VolumeMatcher.isBound(claim)) {
                Optional<PersistentVolume> volume = storage.volume(named);
                volume.ifPresent(bound::add);
                missing |= volume.isEmpty();
                continue;
            }
            Optional<StorageClass> waiting =
                    storage.storageClass(StorageClasses.of(claim)).filter(StorageClasses::waitsForConsumer);
            if (waiting.isEmpty() || named != null && !named.isEmpty()) {
                return Optional.empty();
            }
            open.add(UnboundClaim.of(claim, waiting.get(), storage, promised));
        }
        Set<ObjectName> gone = promised.stream()
                .flatMap(choice -> choice.volume().stream())
                .map(ObjectName::of)
                .collect(Collectors.toSet());
        // the smallest claims choose first, as in Kubernetes
        open.sort(Comparator.comparing(UnboundClaim::size));
        return Optional.of(new PodVolumeRequirements(
                bound,
                missing,
                open,
                open.isEmpty()
                        ? List.of()
                        : storage.volumes().stream()
                                .filter(volume -> !gone.contains(ObjectName.of(volume)))
                                .toList()));
    }

    @Override
    public FilterResult filter(NodeInfo node) {
        List<String> reasons = new ArrayList<>(0);
        if (missing) {
            reasons.add("node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)");
        }
        if (unreached(node).findAny().isPresent()) {
            reasons.add("node(s) didn't match PersistentVolume's node affinity");
        }
        List<ClaimBindingChoice> choices = choose(node);
        if (choices.size() < open.size()) {
            reasons.add(
                    open.get(choices.size()).lacksRoom(node)
                            ? "node(s) did not have enough free storage"
                            : "node(s) didn't find available persistent volumes to bind");
        }
        return reasons.isEmpty() ? FilterResult.FITS : new FilterResult.Rejected(reasons, true);
    }

    @Override
    public String remedy(NodeInfo node) {
        if (missing) {
            return "the volume that a claim is bound to must exist";
        }
        return unreached(node)
                .findFirst()
                .map(volume -> "it must have access to the volume "
                        + volume.getMetadata().getName())
                .orElseGet(() -> "it needs a volume for the claim "
                        + open.get(choose(node).size()).claim().getMetadata().getName());
    }

    /** Of the volumes that the pod has already. */
    Stream<PersistentVolume> unreached(NodeInfo node) {
        return bound.stream().filter(volume -> !VolumeMatcher.isReachable(volume, node.name(), node.labels()));
    }

    /** What the open claims get on a node, up to the first that can get nothing there. */
    List<ClaimBindingChoice> choose(NodeInfo node) {
        List<ClaimBindingChoice> choices = new ArrayList<>();
        List<PersistentVolume> left = volumes;
        for (UnboundClaim one : open) {
            Optional<ClaimBindingChoice> choice = one.choose(node, left);
            if (choice.isEmpty()) {
                break;
            }
            choices.add(choice.get());
            if (choices.size() < open.size()) {
                left = new ArrayList<>(left);
                choice.get().volume().ifPresent(left::remove);
            }
        }
        return choices;
    }
}
