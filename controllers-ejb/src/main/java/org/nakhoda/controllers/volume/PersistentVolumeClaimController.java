package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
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
import org.nakhoda.client.volume.StorageClasses;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.client.write.StatusEquality;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/** Gives each PersistentVolumeClaim its volume, or says what it waits for. */
public final class PersistentVolumeClaimController implements Reconciler<ObjectName> {
    private static final String BY_VOLUME = "volume";
    private static final String UNBOUND_BY_CLASS = "unboundOfClass";
    private static final String BY_OWNER = "owner";
    private static final String FREE = "";

    private final Lister<PersistentVolumeClaim> claims;
    private final Lister<PersistentVolume> volumes;
    private final Lister<StorageClass> classes;
    private final Lister<Node> nodes;
    private final Lister<Pod> pods;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final VolumeBinder binding;

    private PersistentVolumeClaimController(ControllerContext context, KubernetesClient client) {
        this.claims = context.informers().of(PersistentVolumeClaim.class);
        this.volumes = context.informers().of(PersistentVolume.class);
        this.classes = context.informers().of(StorageClass.class);
        this.nodes = context.informers().of(Node.class);
        this.pods = context.informers().of(Pod.class);
        this.client = client;
        this.events = context.events(client, "persistentvolume-controller");
        this.binding = new VolumeBinder(client);
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<PersistentVolumeClaim> claims = context.informers().of(PersistentVolumeClaim.class);
        Informer<PersistentVolume> volumes = context.informers().of(PersistentVolume.class);
        Informer<StorageClass> classes = context.informers().of(StorageClass.class);
        claims.index(BY_VOLUME, claim -> Optional.ofNullable(claim.getSpec().getVolumeName()).stream()
                .toList());
        claims.index(
                UNBOUND_BY_CLASS,
                claim -> VolumeAnnotations.has(claim, VolumeAnnotations.BIND_COMPLETED)
                        ? List.of()
                        : List.of(StorageClasses.of(claim)));
        volumes.index(
                BY_OWNER,
                volume -> List.of(owner(volume).map(ObjectName::toString).orElse(FREE)));
        context.informers().of(Pod.class).index(PodVolumeClaims.INDEX, PodVolumeClaims::indexValues);
        // one worker, so that two claims do not reach for the same volume
        return context.runner(
                        "persistentvolumeclaim-binder",
                        new PersistentVolumeClaimController(
                                context, context.clientFor(PersistentVolumeController.ACCOUNT)))
                .workers(1)
                .fedBy(KeySource.of(claims))
                .fedBy(KeySource.lookedUp(context.informers().of(Node.class)))
                .fedBy(KeySource.lookedUp(context.informers().of(Pod.class)))
                .fedBy(KeySource.of(volumes, volume -> concerned(volume, claims)))
                .fedBy(KeySource.of(
                        classes,
                        // a claim without a class waits for a default one
                        one -> Stream.of(one.getMetadata().getName(), "")
                                .flatMap(name -> claims.indexed(UNBOUND_BY_CLASS, name).stream())
                                .map(ObjectName::of)))
                .build();
    }

    private static Stream<ObjectName> concerned(PersistentVolume volume, Informer<PersistentVolumeClaim> claims) {
        Stream<ObjectName> naming = claims
                .indexed(BY_VOLUME, volume.getMetadata().getName())
                .stream()
                .map(ObjectName::of);
        return Stream.concat(
                naming,
                owner(volume)
                        .map(Stream::of)
                        .orElseGet(() -> claims.indexed(UNBOUND_BY_CLASS, StorageClasses.of(volume)).stream()
                                .map(ObjectName::of)));
    }

    private static Optional<ObjectName> owner(PersistentVolume volume) {
        return Optional.ofNullable(volume.getSpec().getClaimRef())
                .map(claim -> new ObjectName(String.valueOf(claim.getNamespace()), claim.getName()));
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<PersistentVolumeClaim> found = claims.get(key);
        if (found.isEmpty() || OwnerReferences.isTerminating(found.get())) {
            return Result.done();
        }
        PersistentVolumeClaim claim = found.get();
        ClaimBindingStep step =
                new ClaimBindingPlanner(candidates(claim), classes.all(), selected(claim), unplaced(key)).next(claim);
        if (step instanceof ClaimBindingStep.Bind bind) {
            binding.complete(claim, bind.volume());
        } else if (step instanceof ClaimBindingStep.MarkLost lose) {
            lose(claim, lose);
        } else if (step instanceof ClaimBindingStep.AssignDefaultClass take) {
            binding.setClass(claim, take.name());
        } else if (step instanceof ClaimBindingStep.Provision make) {
            make(claim, make.volume());
        } else if (step instanceof ClaimBindingStep.Unselect) {
            binding.unselect(claim);
        } else if (step instanceof ClaimBindingStep.RequestExternalProvisioning ask) {
            PersistentVolumeClaim asked = binding.ask(claim, ask.provisioner());
            events.normal(
                    claim,
                    "ExternalProvisioning",
                    "Waiting for a volume to be created either by the external provisioner '" + ask.provisioner()
                            + "' or manually by the system administrator. If volume creation is delayed, please verify"
                            + " that the provisioner is running and correctly registered.");
            writePhase(asked, "Pending");
        } else if (step instanceof ClaimBindingStep.Wait wait) {
            events.record(EventRecorder.reference(claim), wait.type(), wait.reason(), wait.message());
            writePhase(claim, "Pending");
        }
        return Result.done();
    }

    /** Told once. Should its volume's object come back, the claim is bound to it again. */
    private void lose(PersistentVolumeClaim claim, ClaimBindingStep.MarkLost lose) {
        if (claim.getStatus() == null || !"Lost".equals(claim.getStatus().getPhase())) {
            writePhase(claim, "Lost");
            events.warning(claim, lose.reason(), lose.message());
        }
    }

    /** Those that it may have. Its own is asked of the API should the cache not have it: it must not be lost by mistake. */
    private List<PersistentVolume> candidates(PersistentVolumeClaim claim) {
        String name = claim.getSpec().getVolumeName();
        if (name == null || name.isEmpty()) {
            // in this order: one that is reserved between the two is then seen twice, and not missed
            return Stream.of(FREE, ObjectName.of(claim).toString())
                    .flatMap(owner -> volumes.indexed(BY_OWNER, owner).stream())
                    .toList();
        }
        return volumes
                .get(ObjectName.clusterScoped(name))
                .or(() -> SafeReferenceLookup.get(client.persistentVolumes(), name))
                .stream()
                .toList();
    }

    private Optional<Node> selected(PersistentVolumeClaim claim) {
        String name = VolumeAnnotations.of(claim, VolumeAnnotations.SELECTED_NODE);
        return name.isEmpty() ? Optional.empty() : nodes.get(ObjectName.clusterScoped(name));
    }

    private List<String> unplaced(ObjectName claim) {
        return pods.indexed(PodVolumeClaims.INDEX, claim.toString()).stream()
                .filter(pod -> !PodStatusAccessors.isFinished(pod))
                .filter(pod -> pod.getSpec().getNodeName() == null
                        || pod.getSpec().getNodeName().isEmpty())
                .map(pod -> pod.getMetadata().getName())
                .sorted()
                .toList();
    }

    private void make(PersistentVolumeClaim claim, PersistentVolume volume) {
        try {
            client.resource(volume).create();
            events.normal(
                    claim,
                    "ProvisioningSucceeded",
                    "Successfully provisioned volume " + volume.getMetadata().getName() + " using "
                            + DirectoryProvisioner.PROVISIONER);
        } catch (KubernetesClientException e) {
            // made before; its event wakes the claim
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                events.warning(claim, "ProvisioningFailed", "failed to create the volume: " + e.getMessage());
                throw e;
            }
        }
    }

    private void writePhase(PersistentVolumeClaim claim, String phase) {
        PersistentVolumeClaimStatus status = VolumeBinder.unbound(claim.getStatus(), phase);
        if (!StatusEquality.areEqual(client, status, claim.getStatus())) {
            client.resource(new PersistentVolumeClaimBuilder(claim)
                            .withStatus(status)
                            .build())
                    .updateStatus();
        }
    }
}
