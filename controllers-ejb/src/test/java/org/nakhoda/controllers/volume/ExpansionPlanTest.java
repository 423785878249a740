package org.nakhoda.controllers.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimConditionBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpansionPlanTest {
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");

    private final PersistentVolumeClaim claim = new PersistentVolumeClaimBuilder(
                    ClaimBindingPlannerTest.claim("standard", Map.of()))
            .withNewStatus()
            .withPhase("Bound")
            .withCapacity(storage("1Gi"))
            .addNewCondition()
            .withType("Unused")
            .withStatus("False")
            .endCondition()
            .endStatus()
            .build();
    private final PersistentVolume directory = DirectoryProvisioner.volume(
            claim,
            new StorageClassBuilder()
                    .withNewMetadata()
                    .withName("standard")
                    .endMetadata()
                    .build(),
            ClaimBindingPlannerTest.node("n1", Map.of()));

    private static Map<String, Quantity> storage(String size) {
        return Map.of("storage", new Quantity(size));
    }

    private static PersistentVolumeClaim asking(PersistentVolumeClaim claim, String size) {
        return new PersistentVolumeClaimBuilder(claim)
                .editSpec()
                .editResources()
                .withRequests(storage(size))
                .endResources()
                .endSpec()
                .build();
    }

    private static PersistentVolumeClaim with(PersistentVolumeClaim claim, PersistentVolumeClaimStatus status) {
        return new PersistentVolumeClaimBuilder(claim).withStatus(status).build();
    }

    @Test
    void aDirectoryGrowsAtOnceToWhatItsClaimAsksFor() {
        assertThat(ExpansionPlan.of(claim, directory)).isEqualTo(ExpansionPlan.NONE);
        assertThat(ExpansionPlan.of(asking(claim, "1024Mi"), directory)).isEqualTo(ExpansionPlan.NONE);
        assertThat(ExpansionPlan.of(asking(claim, "2Gi"), directory))
                .isEqualTo(new ExpansionPlan.Expand(new Quantity("2Gi")));

        PersistentVolumeClaimStatus begun = ExpansionPlan.begun(claim.getStatus(), new Quantity("2Gi"), NOW);
        assertThat(begun.getConditions()).extracting("type").containsExactly("Unused", "Resizing");
        assertThat(begun.getAllocatedResources()).isEqualTo(storage("2Gi"));
        assertThat(begun.getAllocatedResourceStatuses()).containsEntry("storage", "ControllerResizeInProgress");
        assertThat(begun.getCapacity()).isEqualTo(storage("1Gi"));

        PersistentVolumeClaimStatus grown = ExpansionPlan.finished(begun, new Quantity("2Gi"));
        assertThat(grown.getConditions()).extracting("type").containsExactly("Unused");
        assertThat(grown.getAllocatedResourceStatuses()).isEmpty();
        assertThat(grown.getCapacity()).isEqualTo(storage("2Gi"));
        assertThat(ExpansionPlan.of(with(asking(claim, "2Gi"), grown), directory))
                .isEqualTo(ExpansionPlan.NONE);
    }

    @Test
    void whatWasBegunIsFinishedBeforeAnotherSizeIsBegun() {
        PersistentVolumeClaimStatus begun = ExpansionPlan.begun(claim.getStatus(), new Quantity("5Gi"), NOW);

        assertThat(ExpansionPlan.of(with(asking(claim, "3Gi"), begun), directory))
                .isEqualTo(new ExpansionPlan.Expand(new Quantity("5Gi")));

        PersistentVolumeClaimStatus grown = ExpansionPlan.finished(begun, new Quantity("5Gi"));
        assertThat(ExpansionPlan.of(with(asking(claim, "7Gi"), grown), directory))
                .isEqualTo(new ExpansionPlan.Expand(new Quantity("7Gi")));
    }

    @Test
    void aVolumeThatIsLargerAlreadyDoesNotShrink() {
        PersistentVolume large = new PersistentVolumeBuilder(directory)
                .editSpec()
                .withCapacity(storage("10Gi"))
                .endSpec()
                .build();

        assertThat(ExpansionPlan.of(asking(claim, "2Gi"), large))
                .isEqualTo(new ExpansionPlan.Expand(new Quantity("10Gi")));
    }

    @Test
    void othersVolumesAreLeftToTheirResizersWhichAreNotDisturbed() {
        PersistentVolume remote = new PersistentVolumeBuilder(directory)
                .editMetadata()
                .withAnnotations(Map.of("pv.kubernetes.io/provisioned-by", "csi.example.com"))
                .endMetadata()
                .build();
        PersistentVolumeClaim more = asking(claim, "2Gi");

        assertThat(ExpansionPlan.of(more, remote)).isEqualTo(ExpansionPlan.LEAVE);

        PersistentVolumeClaim taken = new PersistentVolumeClaimBuilder(more)
                .editStatus()
                .addToConditions(new PersistentVolumeClaimConditionBuilder()
                        .withType("Resizing")
                        .withStatus("True")
                        .build())
                .endStatus()
                .build();
        assertThat(ExpansionPlan.of(taken, remote)).isEqualTo(ExpansionPlan.NONE);
    }
}
