package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.Optional;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.VolumeAnnotations;

/** What is to be done with a volume whose claim is gone. */
enum ReclaimPlan {
    /** Its data stays until a person decides. */
    KEEP,
    /** A person has deleted the object of a volume whose data is to stay, or cannot be reached any more. */
    LET_GO,
    /** Its node has to be told to remove the directory. */
    ASK_NODE,
    /** The node was told; it may be away. */
    AWAIT_NODE,
    /** There is no such node: it comes back, or a person deletes the volume's object. */
    MISS_NODE,
    /** The directory is gone, so the object can go. */
    FINISH,
    /** What held the object was taken away: by the step before, which may have been interrupted. */
    DELETE,
    /** Whoever made the volume removes it. */
    LEAVE_TO_PROVISIONER,
    /** Nobody removes volumes of this kind. */
    FAIL;

    /** @param node the one that has the volume's directory */
    static ReclaimPlan of(PersistentVolume volume, Optional<Node> node) {
        boolean own = DirectoryProvisioner.made(volume);
        boolean deleted = OwnerReferences.isTerminating(volume);
        String policy = volume.getSpec().getPersistentVolumeReclaimPolicy();
        if (policy == null || policy.equals("Retain")) {
            return own && deleted ? LET_GO : KEEP;
        }
        if (!policy.equals("Delete")) {
            return FAIL;
        }
        if (!own) {
            String provisioner = VolumeAnnotations.of(volume, VolumeAnnotations.PROVISIONED_BY);
            return deleted
                            || volume.getSpec().getCsi() != null
                            || !provisioner.isEmpty() && !provisioner.startsWith("kubernetes.io/")
                    ? LEAVE_TO_PROVISIONER
                    : FAIL;
        }
        if (!volume.getMetadata().getFinalizers().contains(DirectoryProvisioner.FINALIZER)) {
            return DELETE;
        }
        if (node.isEmpty()) {
            return deleted ? LET_GO : MISS_NODE;
        }
        String uid = DirectoryVolumeConventions.uid(volume.getSpec().getLocal().getPath())
                .orElseThrow();
        return switch (DirectoryVolumeConventions.word(node.get(), uid)) {
            case DirectoryVolumeConventions.REMOVED -> FINISH;
            case DirectoryVolumeConventions.REMOVE -> AWAIT_NODE;
            default -> ASK_NODE;
        };
    }
}
