package org.nakhoda.client.volume;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Selectors;
import org.nakhoda.client.pod.RequiredNodeAffinity;

/** Which volumes a claim may have. */
public final class VolumeMatcher {
    private static final String STORAGE = "storage";

    private VolumeMatcher() {}

    /** Why a volume does not give what a claim asks for; empty if it does. Who else has it does not count. */
    public static Optional<String> fault(PersistentVolume volume, PersistentVolumeClaim claim) {
        return StorageClasses.of(volume).equals(StorageClasses.of(claim))
                ? faultOfAnyClass(volume, claim)
                : Optional.of("storageClassName does not match");
    }

    private static Optional<String> faultOfAnyClass(PersistentVolume volume, PersistentVolumeClaim claim) {
        if (OwnerReferences.isTerminating(volume)) {
            return Optional.of("the volume is marked for deletion \""
                    + volume.getMetadata().getName() + "\"");
        }
        if (size(volume).compareTo(requested(claim)) < 0) {
            return Optional.of("requested PV is too small");
        }
        if (!text(volume.getSpec().getVolumeAttributesClassName())
                .equals(text(claim.getSpec().getVolumeAttributesClassName()))) {
            return Optional.of("volumeAttributesClassName does not match");
        }
        if (!mode(volume.getSpec().getVolumeMode()).equals(mode(claim.getSpec().getVolumeMode()))) {
            return Optional.of("incompatible volumeMode");
        }
        return volume.getSpec().getAccessModes().containsAll(claim.getSpec().getAccessModes())
                ? Optional.empty()
                : Optional.of("incompatible accessMode");
    }

    /** Whether both sides know of each other. */
    public static boolean isBound(PersistentVolumeClaim claim) {
        return !text(claim.getSpec().getVolumeName()).isEmpty()
                && VolumeAnnotations.has(claim, VolumeAnnotations.BIND_COMPLETED);
    }

    /** Whether the volume is set aside for this claim: by name, and if it was bound, for this very one of that name. */
    public static boolean isReservedFor(PersistentVolume volume, PersistentVolumeClaim claim) {
        ObjectReference reference = volume.getSpec().getClaimRef();
        return reference != null
                && Objects.equals(reference.getName(), claim.getMetadata().getName())
                && Objects.equals(reference.getNamespace(), claim.getMetadata().getNamespace())
                && (text(reference.getUid()).isEmpty()
                        || reference.getUid().equals(claim.getMetadata().getUid()));
    }

    /** The fitting volume that is reserved for the claim. Whoever reserved it need not have named the class of the claim. */
    public static Optional<PersistentVolume> reserved(
            PersistentVolumeClaim claim, Collection<PersistentVolume> volumes) {
        return volumes.stream()
                .filter(volume -> isReservedFor(volume, claim)
                        && faultOfAnyClass(volume, claim).isEmpty())
                .min(Comparator.comparing(volume -> volume.getMetadata().getName()));
    }

    /**
     * The free volume that wastes least: the one with the fewest access modes, then the smallest.
     *
     * @param allowed further conditions, such as that a node reaches it
     */
    public static Optional<PersistentVolume> free(
            PersistentVolumeClaim claim, Collection<PersistentVolume> volumes, Predicate<PersistentVolume> allowed) {
        return volumes.stream()
                .filter(volume -> volume.getSpec().getClaimRef() == null
                        && volume.getStatus() != null
                        && "Available".equals(volume.getStatus().getPhase())
                        && fault(volume, claim).isEmpty()
                        && selects(claim, volume)
                        && allowed.test(volume))
                .min(Comparator.<PersistentVolume>comparingInt(
                                volume -> volume.getSpec().getAccessModes().size())
                        .thenComparing(VolumeMatcher::size)
                        .thenComparing(volume -> volume.getMetadata().getName()));
    }

    /** Whether the volume can be used on the node with this name and these labels. */
    public static boolean isReachable(PersistentVolume volume, String node, Map<String, String> labels) {
        VolumeNodeAffinity affinity = volume.getSpec().getNodeAffinity();
        return affinity == null
                || affinity.getRequired() == null
                || affinity.getRequired().getNodeSelectorTerms().stream()
                        .anyMatch(term -> RequiredNodeAffinity.matches(term, node, labels));
    }

    private static boolean selects(PersistentVolumeClaim claim, PersistentVolume volume) {
        Map<String, String> labels = volume.getMetadata().getLabels();
        return claim.getSpec().getSelector() == null
                || Selectors.of(claim.getSpec().getSelector()).matches(labels == null ? Map.of() : labels);
    }

    private static org.nakhoda.api.quantity.Quantity size(PersistentVolume volume) {
        return storage(volume.getSpec().getCapacity());
    }

    private static org.nakhoda.api.quantity.Quantity requested(PersistentVolumeClaim claim) {
        return storage(
                claim.getSpec().getResources() == null
                        ? null
                        : claim.getSpec().getResources().getRequests());
    }

    private static org.nakhoda.api.quantity.Quantity storage(Map<String, Quantity> amounts) {
        Quantity amount = amounts == null ? null : amounts.get(STORAGE);
        return amount == null
                ? org.nakhoda.api.quantity.Quantity.ZERO
                : org.nakhoda.api.quantity.Quantity.parse(amount.toString());
    }

    private static String mode(String mode) {
        return text(mode).isEmpty() ? "Filesystem" : mode;
    }

    private static String text(String value) {
        return value == null ? "" : value;
    }
}
