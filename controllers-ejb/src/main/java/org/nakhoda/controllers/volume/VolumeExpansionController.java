package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.Optional;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.client.write.StatusEquality;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Lets volumes grow with their claims. Whether a claim may ask for more is the API server's matter.
 *
 * <p>A directory of a node has no size of its own, so that it grows at once and under running pods: first what is begun is
 * written into the claim, then the volume, then the claim's capacity. An interruption is made up for by doing it again.
 */
public final class VolumeExpansionController implements Reconciler<ObjectName> {
    private final Lister<PersistentVolumeClaim> claims;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final InstantSource clock;

    private VolumeExpansionController(
            Lister<PersistentVolumeClaim> claims, KubernetesClient client, EventRecorder events, InstantSource clock) {
        this.claims = claims;
        this.client = client;
        this.events = events;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<PersistentVolumeClaim> claims = context.informers().of(PersistentVolumeClaim.class);
        KubernetesClient client = context.clientFor("expand-controller");
        return context.runner(
                        "volume_expand",
                        new VolumeExpansionController(
                                claims, client, context.events(client, "volume_expand"), context.clock()))
                .fedBy(KeySource.of(claims))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<PersistentVolumeClaim> claim = claims.get(key).filter(ExpansionPlan::isWanted);
        if (claim.isEmpty()) {
            return Result.done();
        }
        PersistentVolume volume = SafeReferenceLookup.get(
                        client.persistentVolumes(), claim.get().getSpec().getVolumeName())
                .orElse(null);
        if (volume == null) {
            return Result.done();
        }
        ExpansionPlan expansion = ExpansionPlan.of(claim.get(), volume);
        if (expansion instanceof ExpansionPlan.Expand grow) {
            grow(claim.get(), volume, grow.size());
        } else if (expansion instanceof ExpansionPlan.AwaitExternalResizer) {
            events.normal(claim.get(), "ExternalExpanding", "waiting for an external controller to expand this PVC");
        }
        return Result.done();
    }

    private void grow(PersistentVolumeClaim claim, PersistentVolume volume, Quantity size) {
        PersistentVolumeClaim begun = write(claim, ExpansionPlan.begun(claim.getStatus(), size, clock.instant()));
        if (!size.equals(volume.getSpec().getCapacity().get(ExpansionPlan.STORAGE))) {
            MergePatch.of(volume)
                    .ifUnchanged()
                    .set(body ->
                            body.putObject("spec").putObject("capacity").put(ExpansionPlan.STORAGE, size.toString()))
                    .send(client);
        }
        PersistentVolumeClaim grown = write(begun, ExpansionPlan.finished(begun.getStatus(), size));
        events.normal(
                grown,
                "VolumeResizeSuccessful",
                "ExpandVolume succeeded for volume " + claim.getMetadata().getNamespace() + "/"
                        + claim.getMetadata().getName());
    }

    private PersistentVolumeClaim write(PersistentVolumeClaim claim, PersistentVolumeClaimStatus status) {
        return StatusEquality.areEqual(client, status, claim.getStatus())
                ? claim
                : client.resource(new PersistentVolumeClaimBuilder(claim)
                                .editMetadata()
                                .addToAnnotations(VolumeAnnotations.RESIZER, DirectoryProvisioner.PROVISIONER)
                                .endMetadata()
                                .withStatus(status)
                                .build())
                        .updateStatus();
    }
}
