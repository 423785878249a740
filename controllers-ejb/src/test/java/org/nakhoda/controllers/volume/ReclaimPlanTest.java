package org.nakhoda.controllers.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.controllers.LaggingApiServer;

class ReclaimPlanTest {
    private final PersistentVolumeClaim claim = ClaimBindingPlannerTest.claim("standard", Map.of());
    private final PersistentVolume directory = DirectoryProvisioner.volume(
            claim,
            new StorageClassBuilder()
                    .withNewMetadata()
                    .withName("standard")
                    .endMetadata()
                    .build(),
            node(null));

    private static Node node(String word) {
        return ClaimBindingPlannerTest.node(
                "n1", word == null ? Map.of() : Map.of(DirectoryVolumeConventions.annotation("c1"), word));
    }

    private ReclaimPlan reclaim(PersistentVolume volume, String word) {
        return ReclaimPlan.of(volume, Optional.of(node(word)));
    }

    private static PersistentVolume deleted(PersistentVolume volume) {
        return new PersistentVolumeBuilder(volume)
                .editMetadata()
                .withDeletionTimestamp("2026-11-22T12:00:00Z")
                .endMetadata()
                .build();
    }

    private static PersistentVolume retained(PersistentVolume volume) {
        return new PersistentVolumeBuilder(volume)
                .editSpec()
                .withPersistentVolumeReclaimPolicy("Retain")
                .endSpec()
                .build();
    }

    private PersistentVolumeClaim boundTo(String volume) {
        return new PersistentVolumeClaimBuilder(claim)
                .editSpec()
                .withVolumeName(volume)
                .endSpec()
                .build();
    }

    @Test
    void aDirectoryIsMarkedAsUsedOnceAPodHasAContainer() {
        LaggingApiServer api = new LaggingApiServer();
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace(claim.getMetadata().getNamespace())
                .withName("db")
                .endMetadata()
                .withNewSpec()
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim(claim.getMetadata().getName(), false)
                .endVolume()
                .endSpec()
                .withNewStatus()
                .addNewContainerStatus()
                .withName("db")
                .endContainerStatus()
                .endStatus()
                .build();
        api.put(boundTo("pvc-c1"));
        api.put(directory);
        api.put(pod);
        api.start(PersistentVolumeController.runner(api.context()));
        api.catchUp();
        assertThat(api.all("/api/v1/persistentvolumes").toString()).doesNotContain(DirectoryVolumeConventions.USED);

        pod.getStatus().getContainerStatuses().get(0).setContainerID("containerd://1");
        api.put(pod);
        api.catchUp();

        assertThat(api.all("/api/v1/persistentvolumes").toString()).contains(DirectoryVolumeConventions.USED);
    }

    @Test
    void aVolumeFollowsItsClaim() {
        assertThat(VolumeLifecycleStep.of(directory, Optional.of(claim))).isEqualTo(VolumeLifecycleStep.LEAVE_TO_CLAIM);
        assertThat(VolumeLifecycleStep.of(directory, Optional.of(boundTo("pvc-c1"))))
                .isEqualTo(VolumeLifecycleStep.BE_BOUND);
        assertThat(VolumeLifecycleStep.of(directory, Optional.of(boundTo("another"))))
                .isEqualTo(VolumeLifecycleStep.RECLAIM);
        assertThat(VolumeLifecycleStep.of(retained(directory), Optional.of(boundTo("another"))))
                .isEqualTo(VolumeLifecycleStep.UNBIND);
        assertThat(VolumeLifecycleStep.of(directory, Optional.empty())).isEqualTo(VolumeLifecycleStep.RECLAIM);
        assertThat(VolumeLifecycleStep.of(
                        ClaimBindingPlannerTest.volume("free", "1Gi", "ReadWriteOnce"), Optional.empty()))
                .isEqualTo(VolumeLifecycleStep.BE_AVAILABLE);
    }

    @Test
    void theObjectOfADirectoryGoesOnlyWhenTheNodeHasRemovedIt() {
        assertThat(reclaim(directory, null)).isEqualTo(ReclaimPlan.ASK_NODE);
        assertThat(reclaim(directory, DirectoryVolumeConventions.REMOVE)).isEqualTo(ReclaimPlan.AWAIT_NODE);
        assertThat(reclaim(directory, DirectoryVolumeConventions.REMOVED)).isEqualTo(ReclaimPlan.FINISH);
    }

    @Test
    void aLostNodeIsWaitedForUntilAPersonGivesItUp() {
        assertThat(ReclaimPlan.of(directory, Optional.empty())).isEqualTo(ReclaimPlan.MISS_NODE);
        assertThat(ReclaimPlan.of(deleted(directory), Optional.empty())).isEqualTo(ReclaimPlan.LET_GO);
    }

    @Test
    void whatIsRetainedIsNeverRemoved() {
        assertThat(reclaim(retained(directory), null)).isEqualTo(ReclaimPlan.KEEP);
        assertThat(reclaim(deleted(retained(directory)), null)).isEqualTo(ReclaimPlan.LET_GO);
    }

    @Test
    void othersVolumesAreTheirProvisionersOrFail() {
        PersistentVolume plain = new PersistentVolumeBuilder(
                        ClaimBindingPlannerTest.volume("p", "1Gi", "ReadWriteOnce"))
                .editSpec()
                .withPersistentVolumeReclaimPolicy("Delete")
                .endSpec()
                .build();
        PersistentVolume provisioned = new PersistentVolumeBuilder(plain)
                .editMetadata()
                .addToAnnotations(VolumeAnnotations.PROVISIONED_BY, "csi.example.com")
                .endMetadata()
                .build();

        assertThat(reclaim(plain, null)).isEqualTo(ReclaimPlan.FAIL);
        assertThat(reclaim(provisioned, null)).isEqualTo(ReclaimPlan.LEAVE_TO_PROVISIONER);
        PersistentVolume ofDriver = new PersistentVolumeBuilder(plain)
                .editSpec()
                .withNewCsi()
                .withDriver("csi.example.com")
                .endCsi()
                .endSpec()
                .build();
        assertThat(reclaim(ofDriver, null)).isEqualTo(ReclaimPlan.LEAVE_TO_PROVISIONER);
        // a provisioner deletes the data of what is Released
        assertThat(VolumeLifecycleStep.of(deleted(provisioned), Optional.empty()))
                .isEqualTo(VolumeLifecycleStep.BE_AVAILABLE);
    }

    @Test
    void aNodeThatCopiesAnothersHostnameLabelIsNotAskedToRemoveItsDirectory() {
        Node impostor = node(null);
        impostor.getMetadata().setName("n2");

        assertThat(DirectoryVolumeDeleter.nodeOf(directory, List.of(impostor, node(null), impostor)))
                .contains(node(null));
    }
}
