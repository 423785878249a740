package org.nakhoda.controllers.statefulset;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.write.WriteErrors;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Makes the claims of a StatefulSet's pods and keeps their owners as the set's retention policy wants them. */
final class StatefulSetClaims {
    private final Lister<PersistentVolumeClaim> claims;
    private final KubernetesClient client;
    private final EventRecorder events;

    StatefulSetClaims(Lister<PersistentVolumeClaim> claims, KubernetesClient client, EventRecorder events) {
        this.claims = claims;
        this.client = client;
        this.events = events;
    }

    /** Whether one of a pod's claims is going away with what used it before: there is nothing to do but to wait. */
    boolean goWithFormerPod(StatefulSet set, int ordinal) {
        String podName = Ordinals.of(set).podName(ordinal);
        return StatefulSetPodFactory.claims(set, ordinal).stream()
                .flatMap(wanted -> claims.get(ObjectName.of(wanted)).stream())
                .anyMatch(claim -> PvcRetention.goesWithFormerPod(claim, podName));
    }

    /**
     * Makes those that are missing for a pod.
     *
     * @throws KubernetesClientException if the pod can't have them all yet
     */
    void ensure(StatefulSet set, int ordinal) {
        String podName = Ordinals.of(set).podName(ordinal);
        KubernetesClientException fault = null;
        for (PersistentVolumeClaim wanted : StatefulSetPodFactory.claims(set, ordinal)) {
            Optional<PersistentVolumeClaim> present = claims.get(ObjectName.of(wanted));
            if (present.isEmpty()) {
                fault = create(set, podName, wanted).orElse(fault);
            } else if (OwnerReferences.isTerminating(present.get())) {
                fault = new KubernetesClientException(
                        "pvc " + wanted.getMetadata().getName() + " is being deleted",
                        HttpURLConnection.HTTP_CONFLICT,
                        null);
            }
        }
        if (fault != null) {
            throw fault;
        }
    }

    private Optional<KubernetesClientException> create(StatefulSet set, String podName, PersistentVolumeClaim wanted) {
        String name = wanted.getMetadata().getName();
        String holder =
                " Pod " + podName + " in StatefulSet " + set.getMetadata().getName();
        try {
            client.resource(wanted).create();
            events.normal(set, "SuccessfulCreate", "Create Claim " + name + holder + " success");
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return Optional.empty();
            }
            String reason = PodControl.reason(e);
            events.warning(set, "FailedCreate", "Create Claim " + name + " for" + holder + " failed error: " + reason);
            return Optional.of(
                    WriteErrors.isNamespaceTerminating(e)
                            ? e
                            : new KubernetesClientException(
                                    "failed to create PVC " + name + ": " + reason, e.getCode(), null));
        }
    }

    /**
     * Gives the claims of a pod the owners that they are to have.
     *
     * @return whether any of them had others
     */
    boolean settle(StatefulSet set, Pod pod, int ordinal) {
        boolean surplus = !Ordinals.of(set).wants(ordinal);
        boolean changed = false;
        for (PersistentVolumeClaim wanted : StatefulSetPodFactory.claims(set, ordinal)) {
            Optional<PersistentVolumeClaim> claim = claims.get(ObjectName.of(wanted));
            changed |= claim.isPresent() && settle(set, pod, surplus, claim.get());
        }
        return changed;
    }

    private boolean settle(StatefulSet set, Pod pod, boolean surplus, PersistentVolumeClaim claim) {
        List<OwnerReference> owners = PvcRetention.of(claim, set, pod, surplus);
        boolean changes = !owners.equals(claim.getMetadata().getOwnerReferences());
        if (PvcRetention.isForeign(claim, set, pod) && (changes || PodStatusAccessors.isPending(pod))) {
            // the words of Kubernetes, for which people search
            events.warning(
                    set,
                    "ConflictingController",
                    "PersistentVolumeClaim " + claim.getMetadata().getName()
                            + " has a conflicting OwnerReference that acts as a manging controller, the retention policy"
                            + " is ignored for this claim");
        }
        if (changes) {
            client.resource(new PersistentVolumeClaimBuilder(claim)
                            .editMetadata()
                            .withOwnerReferences(owners)
                            .endMetadata()
                            .build())
                    .update();
        }
        return changes;
    }
}
