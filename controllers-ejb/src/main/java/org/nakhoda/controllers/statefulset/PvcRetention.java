package org.nakhoda.controllers.statefulset;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.client.meta.OwnerReferences;

/**
 * With whom the claim of a set's pod goes: with the set, with the pod when the set shrinks, or with nobody. The garbage
 * collector does the rest.
 */
final class PvcRetention {
    private PvcRetention() {}

    /**
     * The owners that a claim is to have.
     *
     * @param surplus whether the set has no place for the pod any more
     */
    static List<OwnerReference> of(PersistentVolumeClaim claim, StatefulSet set, Pod pod, boolean surplus) {
        List<OwnerReference> present = claim.getMetadata().getOwnerReferences();
        if (isPredecessors(present, set) || isPredecessors(present, pod)) {
            return present;
        }
        List<OwnerReference> owners = new ArrayList<>(present);
        owners.removeIf(owner -> isReferenceTo(owner, set) || isReferenceTo(owner, pod));
        if (isForeign(claim, set, pod)) {
            return owners;
        }
        if (deletedWithSet(set) && !(surplus && deletedWhenScaled(set))) {
            owners.add(OwnerReferences.controllerReference(set));
        }
        if (surplus && deletedWhenScaled(set)) {
            owners.add(OwnerReferences.controllerReference(pod));
        }
        return owners;
    }

    /** Whether the policy has to leave the claim alone, because somebody else controls it. */
    static boolean isForeign(PersistentVolumeClaim claim, StatefulSet set, Pod pod) {
        return (deletedWithSet(set) || deletedWhenScaled(set))
                && claim.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> Boolean.TRUE.equals(owner.getController())
                                && !isReferenceTo(owner, set)
                                && !isReferenceTo(owner, pod));
    }

    /** Whether a claim goes away with a former pod of that name, so that a new one has to wait for a new claim. */
    static boolean goesWithFormerPod(PersistentVolumeClaim claim, String podName) {
        return claim.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> "Pod".equals(owner.getKind()) && podName.equals(owner.getName()));
    }

    private static boolean isPredecessors(List<OwnerReference> owners, HasMetadata object) {
        return owners.stream()
                .anyMatch(owner -> owner.getKind().equals(object.getKind())
                        && owner.getName().equals(object.getMetadata().getName())
                        && !isReferenceTo(owner, object));
    }

    private static boolean isReferenceTo(OwnerReference owner, HasMetadata object) {
        return object.getMetadata().getUid().equals(owner.getUid());
    }

    private static boolean deletedWithSet(StatefulSet set) {
        StatefulSetPersistentVolumeClaimRetentionPolicy policy =
                set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        return policy != null && "Delete".equals(policy.getWhenDeleted());
    }

    private static boolean deletedWhenScaled(StatefulSet set) {
        StatefulSetPersistentVolumeClaimRetentionPolicy policy =
                set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        return policy != null && "Delete".equals(policy.getWhenScaled());
    }
}
