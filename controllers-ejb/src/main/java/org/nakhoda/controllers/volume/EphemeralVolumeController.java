package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimTemplate;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.controllers.context.ControllerContext;

/** Makes the claims of pods' generic ephemeral volumes. They belong to the pod and go with it. */
public final class EphemeralVolumeController implements Reconciler<ObjectName> {
    private final Lister<Pod> pods;
    private final Lister<PersistentVolumeClaim> claims;
    private final KubernetesClient client;
    private final EventRecorder events;

    private EphemeralVolumeController(
            Lister<Pod> pods, Lister<PersistentVolumeClaim> claims, KubernetesClient client, EventRecorder events) {
        this.pods = pods;
        this.claims = claims;
        this.client = client;
        this.events = events;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Pod> pods = context.informers().of(Pod.class);
        Informer<PersistentVolumeClaim> claims = context.informers().of(PersistentVolumeClaim.class);
        pods.index(PodVolumeClaims.INDEX, PodVolumeClaims::indexValues);
        KubernetesClient client = context.clientFor("ephemeral-volume-controller");
        return context.runner(
                        "ephemeral-volume",
                        new EphemeralVolumeController(pods, claims, client, context.events(client, "ephemeral_volume")))
                .fedBy(KeySource.of(pods, EphemeralVolumeController::concerned))
                .fedBy(KeySource.of(
                        claims, claim -> pods
                                .indexed(
                                        PodVolumeClaims.INDEX,
                                        ObjectName.of(claim).toString())
                                .stream()
                                .flatMap(EphemeralVolumeController::concerned)))
                .build();
    }

    private static Stream<ObjectName> concerned(Pod pod) {
        return PodVolumeClaims.of(pod).stream().anyMatch(PodVolumeClaims.Use::ephemeral)
                ? Stream.of(ObjectName.of(pod))
                : Stream.empty();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Pod> found = pods.get(key);
        if (found.isEmpty() || OwnerReferences.isTerminating(found.get())) {
            return Result.done();
        }
        for (Volume volume : found.get().getSpec().getVolumes()) {
            if (volume.getEphemeral() != null) {
                ensure(found.get(), volume);
            }
        }
        return Result.done();
    }

    private void ensure(Pod pod, Volume volume) {
        PersistentVolumeClaim wanted = claim(pod, volume);
        Optional<PersistentVolumeClaim> present = claims.get(ObjectName.of(wanted));
        if (present.isPresent()) {
            if (!OwnerReferences.isControlledBy(present.get(), pod)) {
                events.warning(
                        pod,
                        "FailedBinding",
                        "ephemeral volume " + volume.getName() + ": PVC " + ObjectName.of(wanted)
                                + " was not created for pod " + ObjectName.of(pod) + " (pod is not owner)");
            }
            return;
        }
        try {
            client.resource(wanted).create();
        } catch (KubernetesClientException e) {
            // made meanwhile: its event brings the pod here again
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                events.warning(pod, "FailedBinding", "ephemeral volume " + volume.getName() + ": " + e.getMessage());
                throw e;
            }
        }
    }

    static PersistentVolumeClaim claim(Pod pod, Volume volume) {
        PersistentVolumeClaimTemplate template = volume.getEphemeral().getVolumeClaimTemplate();
        ObjectMeta metadata = template.getMetadata() == null ? new ObjectMeta() : template.getMetadata();
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(PodVolumeClaims.ephemeralName(pod, volume))
                .withLabels(metadata.getLabels())
                .withAnnotations(metadata.getAnnotations())
                .withOwnerReferences(OwnerReferences.controllerReference(pod))
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }
}
