package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.client.volume.VolumeMatcher;
import org.nakhoda.node.objects.ReferencedObjects;

/** The claim that a pod's volume names, with the PersistentVolume behind it. */
public record BoundClaim(PersistentVolumeClaim claim, PersistentVolume volume) {
    /** Empty for a volume of another type. */
    public static Optional<String> nameIn(Pod pod, Volume volume) {
        return volume.getEphemeral() != null
                ? Optional.of(PodVolumeClaims.ephemeralName(pod, volume))
                : Optional.ofNullable(volume.getPersistentVolumeClaim()).map(source -> source.getClaimName());
    }

    /**
     * @param node this one; empty while it is not known
     * @throws VolumeException unless the pod may use it on this node
     */
    public static BoundClaim of(Pod pod, Volume volume, ReferencedObjects objects, Supplier<Optional<Node>> node)
            throws VolumeException {
        String name = nameIn(pod, volume).orElseThrow();
        PersistentVolumeClaim claim = objects.claim(pod.getMetadata().getNamespace(), name)
                .orElseThrow(() -> new VolumeException("persistentvolumeclaim \"" + name + "\" not found"));
        if (volume.getEphemeral() != null && !OwnerReferences.isControlledBy(claim, pod)) {
            throw new VolumeException("persistentvolumeclaim \"" + name + "\" was not created for this pod");
        }
        if (!VolumeMatcher.isBound(claim)) {
            throw new VolumeException("persistentvolumeclaim \"" + name + "\" is not bound");
        }
        String named = "persistentvolume \"" + claim.getSpec().getVolumeName() + "\"";
        PersistentVolume persistent = objects.volume(claim.getSpec().getVolumeName())
                .orElseThrow(() -> new VolumeException(named + " not found"));
        if (!VolumeMatcher.isReservedFor(persistent, claim)) {
            throw new VolumeException(named + " is bound to another claim");
        }
        if (persistent.getSpec().getNodeAffinity() != null) {
            Node here = node.get().orElseThrow(() -> new VolumeException("this node is not registered yet"));
            Map<String, String> labels = here.getMetadata().getLabels();
            if (!VolumeMatcher.isReachable(
                    persistent, here.getMetadata().getName(), labels == null ? Map.of() : labels)) {
                throw new VolumeException(named + " is not on this node");
            }
        }
        return new BoundClaim(claim, persistent);
    }
}
