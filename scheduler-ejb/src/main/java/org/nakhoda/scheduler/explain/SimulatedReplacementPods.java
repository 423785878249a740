package org.nakhoda.scheduler.explain;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.nakhoda.client.meta.OwnerReferences;

/** The pods that controllers would make, as far as can be told from those that they have made. */
final class SimulatedReplacementPods {
    private SimulatedReplacementPods() {}

    /** One of a DaemonSet, or a static one. */
    static boolean belongsToNode(Pod pod) {
        return pod.getMetadata().getAnnotations().containsKey("kubernetes.io/config.mirror")
                || OwnerReferences.controllerOf(pod)
                        .filter(owner -> owner.getKind().equals("DaemonSet"))
                        .isPresent();
    }

    static boolean isMadeAnew(Pod pod) {
        return OwnerReferences.controllerOf(pod).isPresent() && !belongsToNode(pod);
    }

    /** Without a node, and without the volumes and devices that would be made for it alone: these are taken to be had anywhere. */
    static Pod like(Pod pod, String name) {
        Pod other = new PodBuilder(pod).withStatus(null).build();
        other.getMetadata().setName(name);
        other.getMetadata().setUid("imagined/" + pod.getMetadata().getNamespace() + "/" + name);
        other.getMetadata().setDeletionTimestamp(null);
        other.getSpec().setNodeName(null);
        other.getSpec().getVolumes().removeIf(volume -> volume.getEphemeral() != null);
        other.getSpec().getResourceClaims().removeIf(claim -> claim.getResourceClaimName() == null);
        return other;
    }
}
