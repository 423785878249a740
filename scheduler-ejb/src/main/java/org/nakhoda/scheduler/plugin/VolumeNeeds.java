package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.volume.StorageClasses;
import org.nakhoda.client.volume.VolumeMarks;
import org.nakhoda.client.volume.VolumeMatch;
import org.nakhoda.scheduler.framework.Feasibility;

/**
 * What a pod's claims ask of its node.
 *
 * @param bound the volumes that the pod has already
 * @param missing whether a claim is bound to a volume that does not exist
 * @param open the claims that get their volumes only where the pod goes
 * @param volumes all that there are, if there are open claims
 */
record VolumeNeeds(
        List<PersistentVolume> bound, boolean missing, List<Open> open, Collection<PersistentVolume> volumes) {
    private static final String NOBODY = "kubernetes.io/no-provisioner";

    record Open(PersistentVolumeClaim claim, StorageClass storageClass) {}

    /** @return empty if a claim does not wait for a node, and yet has no volume */
    static Optional<VolumeNeeds> of(List<PersistentVolumeClaim> claims, Storage storage) {
        List<PersistentVolume> bound = new ArrayList<>();
        List<Open> open = new ArrayList<>();
        boolean missing = false;
        for (PersistentVolumeClaim claim : claims) {
            String named = claim.getSpec().getVolumeName();
            if (VolumeMatch.isBound(claim)) {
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
            open.add(new Open(claim, waiting.get()));
        }
        return Optional.of(new VolumeNeeds(bound, missing, open, open.isEmpty() ? List.of() : storage.volumes()));
    }

    Feasibility verdict(String node, Map<String, String> labels) {
        List<String> reasons = new ArrayList<>();
        if (missing) {
            reasons.add("node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)");
        }
        if (!areReached(node, labels)) {
            reasons.add("node(s) didn't match PersistentVolume's node affinity");
        }
        if (choose(node, labels).isEmpty()) {
            reasons.add("node(s) didn't find available persistent volumes to bind");
        }
        return reasons.isEmpty() ? Feasibility.FITS : Feasibility.unresolvable(reasons.toArray(String[]::new));
    }

    /** Whether a node reaches the volumes that the pod has already. */
    boolean areReached(String node, Map<String, String> labels) {
        return bound.stream().allMatch(volume -> VolumeMatch.isReachable(volume, node, labels));
    }

    /** What each open claim gets on a node; empty if one can get nothing there. */
    Optional<List<ClaimChoice>> choose(String node, Map<String, String> labels) {
        List<ClaimChoice> choices = new ArrayList<>();
        List<PersistentVolume> left = new ArrayList<>(volumes);
        for (Open one : open) {
            String selected = VolumeMarks.of(one.claim(), VolumeMarks.SELECTED_NODE);
            if (!selected.isEmpty() && !selected.equals(node)) {
                // a volume may be on its way there
                return Optional.empty();
            }
            Optional<PersistentVolume> reserved = VolumeMatch.reserved(one.claim(), left);
            Optional<PersistentVolume> volume = reserved.isPresent() || !selected.isEmpty()
                    ? reserved
                    : VolumeMatch.free(
                            one.claim(), left, candidate -> VolumeMatch.isReachable(candidate, node, labels));
            if (volume.isPresent() ? !VolumeMatch.isReachable(volume.get(), node, labels) : !makes(one, labels)) {
                return Optional.empty();
            }
            volume.ifPresent(left::remove);
            choices.add(new ClaimChoice(one.claim(), volume));
        }
        return Optional.of(choices);
    }

    private static boolean makes(Open one, Map<String, String> labels) {
        var topologies = one.storageClass().getAllowedTopologies();
        return !NOBODY.equals(one.storageClass().getProvisioner())
                && (topologies == null
                        || topologies.isEmpty()
                        || topologies.stream().anyMatch(term -> term.getMatchLabelExpressions().stream()
                                .allMatch(expression ->
                                        expression.getValues().contains(labels.get(expression.getKey())))));
    }
}
