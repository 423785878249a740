package org.nakhoda.client.volume;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.nakhoda.client.write.MergePatch;

/** Promises a volume to one claim, which is the first half of every binding. */
public final class VolumeReservation {
    private VolumeReservation() {}

    /**
     * Changes nothing if the volume is this claim's already.
     *
     * @throws io.fabric8.kubernetes.client.KubernetesClientException with a conflict if the volume has changed since it was read:
     *     another claim may have it
     */
    public static void write(PersistentVolume volume, PersistentVolumeClaim claim, KubernetesClient client) {
        ObjectReference owner = volume.getSpec().getClaimRef();
        String uid = claim.getMetadata().getUid();
        if (owner != null && uid.equals(owner.getUid())) {
            return;
        }
        MergePatch<PersistentVolume> patch = MergePatch.of(volume).ifUnchanged();
        if (owner == null) {
            patch.metadata(
                    metadata -> metadata.putObject("annotations").put(VolumeAnnotations.BOUND_BY_CONTROLLER, "yes"));
        }
        patch.set(body -> body.putObject("spec")
                        .putObject("claimRef")
                        .put("apiVersion", "v1")
                        .put("kind", "PersistentVolumeClaim")
                        .put("namespace", claim.getMetadata().getNamespace())
                        .put("name", claim.getMetadata().getName())
                        .put("uid", uid)
                        .put("resourceVersion", claim.getMetadata().getResourceVersion()))
                .send(client);
    }
}
