package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.nakhoda.client.volume.StorageClasses;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.client.volume.VolumeMatcher;
import org.nakhoda.controllers.volume.ClaimBindingStep.Wait;

/**
 * Decides what a claim needs next.
 *
 * @param volumes the one that the claim names; or else those that are free or reserved for it
 * @param classes all there are
 * @param selected the node of {@link VolumeAnnotations#SELECTED_NODE}, if it exists
 * @param unplaced names of the pods that use the claim and have no node yet
 */
record ClaimBindingPlanner(
        Collection<PersistentVolume> volumes,
        Collection<StorageClass> classes,
        Optional<Node> selected,
        List<String> unplaced) {
    private static final String UNFIT = "VolumeMismatch";
    private static final String NOT_BOUND = "FailedBinding";
    private static final String NOT_MADE = "ProvisioningFailed";
    private static final String LOST = "ClaimLost";
    private static final String NOBODY = "kubernetes.io/no-provisioner";

    ClaimBindingStep next(PersistentVolumeClaim claim) {
        String name = claim.getSpec().getVolumeName();
        boolean named = name != null && !name.isEmpty();
        if (VolumeAnnotations.has(claim, VolumeAnnotations.BIND_COMPLETED)) {
            return named
                    ? ofBound(claim, name)
                    : new ClaimBindingStep.MarkLost(
                            LOST, "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!");
        }
        return named ? ofNamed(claim, name) : ofOpen(claim);
    }

    private Optional<PersistentVolume> volume(String name) {
        return volumes.stream()
                .filter(volume -> volume.getMetadata().getName().equals(name))
                .findFirst();
    }

    private ClaimBindingStep ofBound(PersistentVolumeClaim claim, String name) {
        Optional<PersistentVolume> volume = volume(name);
        if (volume.isEmpty()) {
            return new ClaimBindingStep.MarkLost(
                    LOST, "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
        }
        return volume.get().getSpec().getClaimRef() == null || VolumeMatcher.isReservedFor(volume.get(), claim)
                ? new ClaimBindingStep.Bind(volume.get())
                : new ClaimBindingStep.MarkLost(
                        "ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly");
    }

    /** Whoever wrote the claim wants this volume and no other. */
    private ClaimBindingStep ofNamed(PersistentVolumeClaim claim, String name) {
        Optional<PersistentVolume> volume = volume(name);
        if (volume.isEmpty()) {
            return Wait.inVain(NOT_BOUND, "volume " + name + " not found");
        }
        if (volume.get().getSpec().getClaimRef() != null) {
            // where both sides name each other, nothing else is asked
            return VolumeMatcher.isReservedFor(volume.get(), claim)
                    ? new ClaimBindingStep.Bind(volume.get())
                    : Wait.inVain(NOT_BOUND, "volume \"" + name + "\" already bound to a different claim.");
        }
        Optional<String> fault = VolumeMatcher.fault(volume.get(), claim);
        return fault.isPresent()
                ? Wait.inVain(UNFIT, "Cannot bind to requested volume \"" + name + "\": " + fault.get())
                : new ClaimBindingStep.Bind(volume.get());
    }

    private ClaimBindingStep ofOpen(PersistentVolumeClaim claim) {
        String className = StorageClasses.of(claim);
        Optional<StorageClass> storageClass = classes.stream()
                .filter(one -> one.getMetadata().getName().equals(className))
                .findFirst();
        boolean waits = storageClass.filter(StorageClasses::waitsForConsumer).isPresent();
        // of volumes that wait for a consumer the scheduler chooses, for it knows which of them the pod's node reaches
        Optional<PersistentVolume> found = VolumeMatcher.reserved(claim, volumes)
                .or(() -> waits ? Optional.empty() : VolumeMatcher.free(claim, volumes, volume -> true));
        if (found.isPresent()) {
            return new ClaimBindingStep.Bind(found.get());
        }
        if (StorageClasses.isOpen(claim)) {
            Optional<StorageClass> usual = StorageClasses.defaultOf(classes);
            if (usual.isPresent()) {
                return new ClaimBindingStep.AssignDefaultClass(
                        usual.get().getMetadata().getName());
            }
        }
        if (className.isEmpty()) {
            return Wait.calmly(NOT_BOUND, "no persistent volumes available for this claim and no storage class is set");
        }
        if (storageClass.isEmpty()) {
            return Wait.inVain(NOT_MADE, "storageclass.storage.k8s.io \"" + className + "\" not found");
        }
        if (waits
                && VolumeAnnotations.of(claim, VolumeAnnotations.SELECTED_NODE).isEmpty()) {
            return unplaced.isEmpty()
                    ? Wait.calmly("WaitForFirstConsumer", "waiting for first consumer to be created before binding")
                    : Wait.calmly(
                            "WaitForPodScheduled",
                            "waiting for " + (unplaced.size() == 1 ? "pod " : "pods ") + String.join(",", unplaced)
                                    + " to be scheduled");
        }
        return provision(claim, storageClass.get());
    }

    private ClaimBindingStep provision(PersistentVolumeClaim claim, StorageClass storageClass) {
        String provisioner = storageClass.getProvisioner();
        if (NOBODY.equals(provisioner)) {
            return Wait.inVain(
                    NOT_MADE,
                    "no matching volume exists, and class "
                            + storageClass.getMetadata().getName() + " has no dynamic provisioner");
        }
        if (!DirectoryProvisioner.PROVISIONER.equals(provisioner)) {
            return new ClaimBindingStep.RequestExternalProvisioning(provisioner);
        }
        Optional<String> refusal = DirectoryProvisioner.refusal(claim, storageClass);
        if (refusal.isPresent()) {
            return Wait.inVain(NOT_MADE, refusal.get());
        }
        return selected.isPresent()
                ? new ClaimBindingStep.Provision(DirectoryProvisioner.volume(claim, storageClass, selected.get()))
                : new ClaimBindingStep.Unselect();
    }
}
