package org.nakhoda.controllers.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.VolumeAnnotations;

class ClaimBindingPlannerTest {
    private static final StorageClass STANDARD = storageClass("standard", DirectoryProvisioner.PROVISIONER, true);
    private static final StorageClass REMOTE = storageClass("remote", "csi.example.com", false);

    private static StorageClass storageClass(String name, String provisioner, boolean waits) {
        return new StorageClassBuilder()
                .withNewMetadata()
                .withName(name)
                .withCreationTimestamp("2026-11-22T12:00:00Z")
                .withAnnotations(
                        waits
                                ? Map.of("storageclass.kubernetes.io/is-default-class", "true")
                                : Map.<String, String>of())
                .endMetadata()
                .withProvisioner(provisioner)
                .withVolumeBindingMode(waits ? "WaitForFirstConsumer" : "Immediate")
                .build();
    }

    static PersistentVolumeClaim claim(String storageClass, Map<String, String> annotations) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("data")
                .withUid("c1")
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(storageClass)
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .withRequests(Map.of("storage", new Quantity("1Gi")))
                .endResources()
                .endSpec()
                .build();
    }

    static PersistentVolume volume(String name, String size, String... modes) {
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid("uid-" + name)
                .endMetadata()
                .withNewSpec()
                .withStorageClassName("")
                .withAccessModes(modes)
                .withCapacity(Map.of("storage", new Quantity(size)))
                .withPersistentVolumeReclaimPolicy("Retain")
                .endSpec()
                .withNewStatus()
                .withPhase("Available")
                .endStatus()
                .build();
    }

    private static PersistentVolume reserved(PersistentVolume volume, String claim, String uid) {
        return new PersistentVolumeBuilder(volume)
                .editSpec()
                .withNewClaimRef()
                .withNamespace("shop")
                .withName(claim)
                .withUid(uid)
                .endClaimRef()
                .endSpec()
                .build();
    }

    static Node node(String name, Map<String, String> annotations) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(Map.of("kubernetes.io/hostname", name))
                .withAnnotations(annotations)
                .endMetadata()
                .build();
    }

    private static ClaimBindingStep next(PersistentVolumeClaim claim, PersistentVolume... volumes) {
        String selected = VolumeAnnotations.of(claim, VolumeAnnotations.SELECTED_NODE);
        return new ClaimBindingPlanner(
                        List.of(volumes),
                        List.of(STANDARD, REMOTE),
                        selected.isEmpty() ? Optional.empty() : Optional.of(node(selected, Map.of())),
                        List.of())
                .next(claim);
    }

    private static String reason(ClaimBindingStep step) {
        return ((ClaimBindingStep.Wait) step).reason();
    }

    @Test
    void aClaimGetsTheVolumeThatWastesLeast() {
        PersistentVolume small = volume("small", "500Mi", "ReadWriteOnce");
        PersistentVolume large = volume("large", "10Gi", "ReadWriteOnce");
        PersistentVolume fitting = volume("fitting", "2Gi", "ReadWriteOnce");
        PersistentVolume shared = volume("shared", "1Gi", "ReadWriteOnce", "ReadWriteMany");

        assertThat(next(claim("", Map.of()), small, shared, large, fitting))
                .isEqualTo(new ClaimBindingStep.Bind(fitting));
        assertThat(next(claim("", Map.of()), small, shared)).isEqualTo(new ClaimBindingStep.Bind(shared));
        assertThat(reason(next(claim("", Map.of()), small))).isEqualTo("FailedBinding");
    }

    @Test
    void aReservedVolumeComesFirstAndIsNobodyElses() {
        PersistentVolume fitting = volume("fitting", "1Gi", "ReadWriteOnce");
        PersistentVolume mine = reserved(volume("mine", "10Gi", "ReadWriteOnce"), "data", null);

        assertThat(next(claim("", Map.of()), fitting, mine)).isEqualTo(new ClaimBindingStep.Bind(mine));
        assertThat(reason(next(claim("", Map.of()), reserved(fitting, "other", null))))
                .isEqualTo("FailedBinding");
        assertThat(reason(next(claim("", Map.of()), reserved(fitting, "data", "an earlier one"))))
                .isEqualTo("FailedBinding");
    }

    @Test
    void aClaimThatNamesNoClassTakesTheDefaultAndOneThatRefusesClassesDoesNot() {
        assertThat(next(claim(null, Map.of()))).isEqualTo(new ClaimBindingStep.AssignDefaultClass("standard"));
        assertThat(reason(next(claim("", Map.of())))).isEqualTo("FailedBinding");
        assertThat(reason(next(claim("none", Map.of())))).isEqualTo("ProvisioningFailed");
    }

    @Test
    void aClaimOfTheStandardClassGetsADirectoryOnTheNodeOfItsFirstPod() {
        assertThat(reason(next(claim("standard", Map.of())))).isEqualTo("WaitForFirstConsumer");

        ClaimBindingStep step = next(claim("standard", Map.of(VolumeAnnotations.SELECTED_NODE, "n1")));

        PersistentVolume made = ((ClaimBindingStep.Provision) step).volume();
        assertThat(made.getMetadata().getName()).isEqualTo("pvc-c1");
        assertThat(made.getSpec().getLocal().getPath()).isEqualTo(DirectoryVolumeConventions.path("c1"));
        assertThat(made.getSpec().getPersistentVolumeReclaimPolicy()).isEqualTo("Delete");
        assertThat(next(claim("standard", Map.of(VolumeAnnotations.SELECTED_NODE, "n1")), made))
                .isEqualTo(new ClaimBindingStep.Bind(made));
    }

    @Test
    void aNodeThatIsGoneIsChosenAnew() {
        PersistentVolumeClaim claim = claim("standard", Map.of(VolumeAnnotations.SELECTED_NODE, "gone"));

        assertThat(new ClaimBindingPlanner(List.of(), List.of(STANDARD), Optional.empty(), List.of()).next(claim))
                .isEqualTo(new ClaimBindingStep.Unselect());
    }

    @Test
    void otherClassesAreLeftToTheirProvisioners() {
        assertThat(next(claim("remote", Map.of())))
                .isEqualTo(new ClaimBindingStep.RequestExternalProvisioning("csi.example.com"));
    }

    @Test
    void aClaimThatWasBoundOnceIsNeverGivenAnotherVolume() {
        PersistentVolume own = volume("own", "1Gi", "ReadWriteOnce");
        PersistentVolumeClaim bound = new PersistentVolumeClaimBuilder(
                        claim("", Map.of(VolumeAnnotations.BIND_COMPLETED, "yes")))
                .editSpec()
                .withVolumeName("own")
                .endSpec()
                .build();

        assertThat(next(bound, own)).isEqualTo(new ClaimBindingStep.Bind(own));
        assertThat(next(bound, reserved(own, "data", "c1"))).isInstanceOf(ClaimBindingStep.Bind.class);
        assertThat(next(bound, reserved(own, "data", "c2"))).isInstanceOf(ClaimBindingStep.MarkLost.class);
        assertThat(next(bound, volume("another", "1Gi", "ReadWriteOnce")))
                .isInstanceOf(ClaimBindingStep.MarkLost.class);
    }

    @Test
    void whoReservesAVolumeNeedNotKnowTheClaimsClass() {
        PersistentVolume mine = reserved(volume("mine", "1Gi", "ReadWriteOnce"), "data", null);
        PersistentVolume small = reserved(volume("small", "500Mi", "ReadWriteOnce"), "data", null);

        assertThat(next(claim("standard", Map.of()), mine)).isEqualTo(new ClaimBindingStep.Bind(mine));
        assertThat(reason(next(claim("standard", Map.of()), small))).isEqualTo("WaitForFirstConsumer");
        assertThat(next(naming("small"), small)).isEqualTo(new ClaimBindingStep.Bind(small));
    }

    private static PersistentVolumeClaim naming(String volume) {
        return new PersistentVolumeClaimBuilder(claim("", Map.of()))
                .editSpec()
                .withVolumeName(volume)
                .endSpec()
                .build();
    }

    @Test
    void aClaimThatNamesAVolumeIsToldWhyItCannotHaveIt() {
        assertThat(next(naming("small"), volume("small", "500Mi", "ReadWriteOnce")))
                .isEqualTo(ClaimBindingStep.Wait.inVain(
                        "VolumeMismatch", "Cannot bind to requested volume \"small\": requested PV is too small"));
        assertThat(next(naming("v"), reserved(volume("v", "1Gi", "ReadWriteOnce"), "other", null)))
                .isEqualTo(ClaimBindingStep.Wait.inVain(
                        "FailedBinding", "volume \"v\" already bound to a different claim."));
    }

    @Test
    void aDirectoryIsNoCopyOfAnotherClaim() {
        PersistentVolumeClaim copy = new PersistentVolumeClaimBuilder(
                        claim("standard", Map.of(VolumeAnnotations.SELECTED_NODE, "n1")))
                .editSpec()
                .withNewDataSource(null, "PersistentVolumeClaim", "original")
                .endSpec()
                .build();

        assertThat(reason(next(copy))).isEqualTo("ProvisioningFailed");
    }

    @Test
    void whatAResizerChangesIsNotTakenBack() {
        PersistentVolume fast = new PersistentVolumeBuilder(volume("v", "5Gi", "ReadWriteOnce"))
                .editSpec()
                .withVolumeAttributesClassName("fast")
                .endSpec()
                .build();

        var bound = VolumeBinder.bound(null, volume("v", "1Gi", "ReadWriteOnce"));

        assertThat(VolumeBinder.bound(bound, fast)).isEqualTo(bound);
        assertThat(VolumeBinder.bound(null, fast).getCurrentVolumeAttributesClassName())
                .isEqualTo("fast");
    }
}
