package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.client.write.StatusEquality;
import org.nakhoda.controllers.context.ControllerContext;

/** Keeps the phase of each PersistentVolume, and reclaims those whose claims are gone. */
public final class PersistentVolumeController implements Reconciler<ObjectName> {
    static final String ACCOUNT = "persistent-volume-binder";

    private final Lister<PersistentVolume> volumes;
    private final Lister<PersistentVolumeClaim> claims;
    private final Informer<Pod> pods;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final DirectoryVolumeDeleter removal;

    private PersistentVolumeController(ControllerContext context, KubernetesClient client) {
        this.volumes = context.informers().of(PersistentVolume.class);
        this.claims = context.informers().of(PersistentVolumeClaim.class);
        this.pods = context.informers().of(Pod.class);
        this.client = client;
        this.events = context.events(client, "persistentvolume-controller");
        this.removal = new DirectoryVolumeDeleter(context.informers().of(Node.class), client, events);
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<PersistentVolume> volumes = context.informers().of(PersistentVolume.class);
        Informer<PersistentVolumeClaim> claims = context.informers().of(PersistentVolumeClaim.class);
        Informer<Node> nodes = context.informers().of(Node.class);
        Informer<Pod> pods = context.informers().of(Pod.class);
        pods.index(PodVolumeClaims.INDEX, PodVolumeClaims::indexValues);
        String byClaim = "claimUid";
        volumes.index(
                byClaim,
                volume -> Optional.ofNullable(volume.getSpec().getClaimRef()).map(ObjectReference::getUid).stream()
                        .toList());
        return context.runner(
                        "persistentvolume-binder", new PersistentVolumeController(context, context.clientFor(ACCOUNT)))
                .fedBy(KeySource.of(volumes))
                .fedBy(KeySource.of(
                        claims,
                        claim -> volumes.indexed(byClaim, claim.getMetadata().getUid()).stream()
                                .map(ObjectName::of)))
                .fedBy(KeySource.of(pods, pod -> mountedBy(pod, claims)))
                .fedBy(KeySource.of(nodes, PersistentVolumeController::answered))
                .build();
    }

    private static Stream<ObjectName> mountedBy(Pod pod, Lister<PersistentVolumeClaim> claims) {
        return !hasMounted(pod)
                ? Stream.empty()
                : PodVolumeClaims.of(pod).stream()
                        .flatMap(use -> claims.get(use.claim()).stream())
                        .flatMap(claim -> Stream.ofNullable(claim.getSpec().getVolumeName()))
                        .map(ObjectName::clusterScoped);
    }

    /** The agent creates no container before all of the pod's volumes are there. */
    private static boolean hasMounted(Pod pod) {
        return pod.getStatus() != null
                && Stream.concat(
                                pod.getStatus().getInitContainerStatuses().stream(),
                                pod.getStatus().getContainerStatuses().stream())
                        .anyMatch(status -> status.getContainerID() != null
                                && !status.getContainerID().isEmpty());
    }

    /** The volumes of which a node says something. */
    private static Stream<ObjectName> answered(Node node) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations == null
                ? Stream.empty()
                : annotations.keySet().stream()
                        .flatMap(name -> DirectoryVolumeConventions.annotated(name).stream())
                        .map(uid -> ObjectName.clusterScoped(DirectoryVolumeConventions.volumeName(uid)));
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<PersistentVolume> found = volumes.get(key);
        if (found.isEmpty()) {
            removal.forget(key.name());
            return Result.done();
        }
        PersistentVolume volume = found.get();
        switch (VolumeLifecycleStep.of(volume, claimOf(volume))) {
            case BE_AVAILABLE -> writePhase(volume, "Available", null);
            case BE_BOUND -> markIfUsed(writePhase(volume, "Bound", null));
            case UNBIND -> unbind(volume);
            case RECLAIM -> {
                return reclaim(volume);
            }
            case LEAVE_TO_CLAIM -> {}
        }
        return Result.done();
    }

    private void markIfUsed(PersistentVolume volume) {
        if (!DirectoryProvisioner.made(volume) || VolumeAnnotations.has(volume, DirectoryVolumeConventions.USED)) {
            return;
        }
        ObjectReference claim = volume.getSpec().getClaimRef();
        // No pod can have had an earlier claim of this name: a claim is not deleted while a scheduled pod names it.
        boolean used = pods
                .indexed(PodVolumeClaims.INDEX, new ObjectName(claim.getNamespace(), claim.getName()).toString())
                .stream()
                .anyMatch(PersistentVolumeController::hasMounted);
        if (used) {
            MergePatch.of(volume)
                    .ifUnchanged()
                    .metadata(metadata -> metadata.putObject("annotations").put(DirectoryVolumeConventions.USED, "yes"))
                    .send(client);
        }
    }

    /** The cache may lag behind, and who takes a claim for gone deletes its data: that it is gone has to be the API's word. */
    private Optional<PersistentVolumeClaim> claimOf(PersistentVolume volume) {
        ObjectReference owner = volume.getSpec().getClaimRef();
        if (owner == null || owner.getUid() == null || owner.getUid().isEmpty()) {
            return Optional.empty();
        }
        return claims.get(new ObjectName(owner.getNamespace(), owner.getName()))
                .filter(claim -> claim.getMetadata().getUid().equals(owner.getUid()))
                .or(() -> SafeReferenceLookup.get(
                                client.persistentVolumeClaims().inNamespace(owner.getNamespace()), owner.getName())
                        .filter(claim -> claim.getMetadata().getUid().equals(owner.getUid())));
    }

    /** A reservation that a person made stays; only the tie to the one claim goes. */
    private void unbind(PersistentVolume volume) {
        MergePatch<PersistentVolume> patch = MergePatch.of(volume).ifUnchanged();
        if (VolumeAnnotations.has(volume, VolumeAnnotations.BOUND_BY_CONTROLLER)) {
            patch.metadata(metadata -> metadata.putObject("annotations").putNull(VolumeAnnotations.BOUND_BY_CONTROLLER))
                    .set(body -> body.putObject("spec").putNull("claimRef"));
        } else {
            patch.set(body -> body.putObject("spec").putObject("claimRef").putNull("uid"));
        }
        patch.send(client);
    }

    private Result reclaim(PersistentVolume volume) {
        String phase = volume.getStatus() == null ? "" : volume.getStatus().getPhase();
        PersistentVolume released = "Failed".equals(phase) ? volume : writePhase(volume, "Released", null);
        Optional<Node> node = removal.nodeOf(released);
        ReclaimPlan reclaim = ReclaimPlan.of(released, node);
        if (reclaim == ReclaimPlan.FAIL) {
            if (!"Failed".equals(phase)) {
                fail(released);
            }
            return Result.done();
        }
        return removal.carryOut(reclaim, released, node);
    }

    private void fail(PersistentVolume volume) {
        boolean recycled = "Recycle".equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
        String why = recycled
                ? "No recycler plugin found for the volume!"
                : "no deleter supports this volume: delete its data and the PersistentVolume manually";
        writePhase(volume, "Failed", why);
        events.warning(volume, recycled ? "VolumeFailedRecycle" : "VolumeFailedDelete", why);
    }

    private PersistentVolume writePhase(PersistentVolume volume, String phase, String message) {
        PersistentVolumeStatus before = volume.getStatus();
        PersistentVolumeStatus status = (before == null
                        ? new PersistentVolumeStatusBuilder()
                        : new PersistentVolumeStatusBuilder(before))
                .withPhase(phase)
                .withMessage(message)
                .build();
        return StatusEquality.areEqual(client, status, before)
                ? volume
                : client.resource(new PersistentVolumeBuilder(volume)
                                .withStatus(status)
                                .build())
                        .updateStatus();
    }
}
