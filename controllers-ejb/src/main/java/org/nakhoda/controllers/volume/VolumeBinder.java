package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.client.volume.VolumeReservation;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.StatusEquality;

/**
 * Writes a binding: first into the volume, which can thus be promised once only, then into the claim. Each write is refused if
 * the object has changed since it was read, and what was interrupted is completed by doing it again.
 */
final class VolumeBinder {
    private static final String STORAGE = "storage";
    private static final String YES = "yes";

    private final KubernetesClient client;

    VolumeBinder(KubernetesClient client) {
        this.client = client;
    }

    void complete(PersistentVolumeClaim claim, PersistentVolume volume) {
        VolumeReservation.write(volume, claim, client);
        PersistentVolumeClaim bound = name(claim, volume.getMetadata().getName());
        PersistentVolumeClaimStatus status = bound(bound.getStatus(), volume);
        if (!StatusEquality.areEqual(client, status, bound.getStatus())) {
            client.resource(new PersistentVolumeClaimBuilder(bound)
                            .withStatus(status)
                            .build())
                    .updateStatus();
        }
    }

    private PersistentVolumeClaim name(PersistentVolumeClaim claim, String volume) {
        boolean named = volume.equals(claim.getSpec().getVolumeName());
        if (named && VolumeAnnotations.has(claim, VolumeAnnotations.BIND_COMPLETED)) {
            return claim;
        }
        MergePatch<PersistentVolumeClaim> patch = MergePatch.of(claim)
                .ifUnchanged()
                .metadata(metadata -> {
                    var annotations = metadata.putObject("annotations").put(VolumeAnnotations.BIND_COMPLETED, YES);
                    if (!named) {
                        annotations.put(VolumeAnnotations.BOUND_BY_CONTROLLER, YES);
                    }
                });
        if (!named) {
            patch.set(body -> body.putObject("spec").put("volumeName", volume));
        }
        return patch.send(client);
    }

    void setClass(PersistentVolumeClaim claim, String storageClass) {
        MergePatch.of(claim)
                .ifUnchanged()
                .set(body -> body.putObject("spec").put("storageClassName", storageClass))
                .send(client);
    }

    void unselect(PersistentVolumeClaim claim) {
        MergePatch.of(claim)
                .ifUnchanged()
                .metadata(metadata -> metadata.putObject("annotations").putNull(VolumeAnnotations.SELECTED_NODE))
                .send(client);
    }

    /** Leaves the claim to a provisioner, under both names of the annotation by which they find their work. */
    PersistentVolumeClaim ask(PersistentVolumeClaim claim, String provisioner) {
        if (VolumeAnnotations.of(claim, VolumeAnnotations.PROVISIONER).equals(provisioner)
                && VolumeAnnotations.of(claim, VolumeAnnotations.BETA_PROVISIONER)
                        .equals(provisioner)) {
            return claim;
        }
        return MergePatch.of(claim)
                .ifUnchanged()
                .metadata(metadata -> metadata.putObject("annotations")
                        .put(VolumeAnnotations.PROVISIONER, provisioner)
                        .put(VolumeAnnotations.BETA_PROVISIONER, provisioner))
                .send(client);
    }

    /** Size and attributes of a claim that is bound already are whoever's who changes them. */
    static PersistentVolumeClaimStatus bound(PersistentVolumeClaimStatus before, PersistentVolume volume) {
        boolean already = before != null && "Bound".equals(before.getPhase());
        boolean sized =
                already && before.getCapacity() != null && before.getCapacity().containsKey(STORAGE);
        Quantity size = volume.getSpec().getCapacity().get(STORAGE);
        return builder(before)
                .withPhase("Bound")
                .withAccessModes(volume.getSpec().getAccessModes())
                .withCapacity(sized ? before.getCapacity() : Map.of(STORAGE, size))
                .withCurrentVolumeAttributesClassName(
                        already
                                ? before.getCurrentVolumeAttributesClassName()
                                : volume.getSpec().getVolumeAttributesClassName())
                .build();
    }

    static PersistentVolumeClaimStatus unbound(PersistentVolumeClaimStatus before, String phase) {
        return builder(before)
                .withPhase(phase)
                .withAccessModes()
                .withCapacity(Map.of())
                .withCurrentVolumeAttributesClassName(null)
                .build();
    }

    private static PersistentVolumeClaimStatusBuilder builder(PersistentVolumeClaimStatus before) {
        return before == null
                ? new PersistentVolumeClaimStatusBuilder()
                : new PersistentVolumeClaimStatusBuilder(before);
    }
}
