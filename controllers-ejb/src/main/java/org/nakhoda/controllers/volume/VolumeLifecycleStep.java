package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.volume.VolumeAnnotations;

/** What a PersistentVolume needs next. */
enum VolumeLifecycleStep {
    /** Free, or promised to a claim that may still come. */
    BE_AVAILABLE,
    BE_BOUND,
    /** Its claim knows nothing of it yet: the claim's turn. */
    LEAVE_TO_CLAIM,
    /** Its claim took another volume. */
    UNBIND,
    /** Its claim is gone: keep it, or have it removed, as its policy says. */
    RECLAIM;

    /** @param claim the one that the volume's reference names, by name and uid, as the API has it now */
    static VolumeLifecycleStep of(PersistentVolume volume, Optional<PersistentVolumeClaim> claim) {
        ObjectReference owner = volume.getSpec().getClaimRef();
        boolean tied =
                owner != null && owner.getUid() != null && !owner.getUid().isEmpty();
        if (!tied) {
            // only a directory's object is held here; a provisioner would take "Released" for leave to delete data
            return OwnerReferences.isTerminating(volume) && DirectoryProvisioner.made(volume) ? RECLAIM : BE_AVAILABLE;
        }
        if (claim.isEmpty()) {
            return RECLAIM;
        }
        String named = claim.get().getSpec().getVolumeName();
        if (named == null || named.isEmpty()) {
            return LEAVE_TO_CLAIM;
        }
        if (named.equals(volume.getMetadata().getName())) {
            return BE_BOUND;
        }
        boolean madeForClaim = VolumeAnnotations.has(volume, VolumeAnnotations.PROVISIONED_BY)
                && "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
        return madeForClaim ? RECLAIM : UNBIND;
    }
}
