package org.nakhoda.node.csi;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.node.volume.BoundClaim;

class NodeVolumeExpanderTest {
    /** The volume has 2 bytes. */
    @ParameterizedTest
    @CsvSource({
        "1, NodeResizePending, Resizing, ReadWriteOnce, 1, FOR_CLAIM",
        "1, NodeResizeInProgress, Resizing, ReadWriteOnce, 0, FOR_CLAIM",
        "1, , FileSystemResizePending, ReadWriteOnce, 1, FOR_CLAIM",
        "1, , Resizing, ReadWriteOnce, 1, NONE",
        "1, ControllerResizeInProgress, Resizing, ReadWriteOnce, 1, NONE",
        "1, NodeResizeInfeasible, FileSystemResizePending, ReadWriteOnce, 1, NONE",
        "2, , Other, ReadWriteOnce, 1, NONE",
        "2, , Other, ReadWriteMany, 1, FOR_NODE",
        "2, , Other, ReadWriteMany, 2, NONE",
        "2, , Other, ReadWriteMany, 0, NONE"
    })
    void the_node_acts_when_it_is_its_turn(
            String capacity,
            String state,
            String condition,
            String mode,
            long known,
            NodeVolumeExpander.ExpansionNeed need) {
        PersistentVolumeClaim claim = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewStatus()
                .addToCapacity("storage", new Quantity(capacity))
                .addToAllocatedResourceStatuses("storage", state)
                .addNewCondition()
                .withType(condition)
                .endCondition()
                .endStatus()
                .build();
        PersistentVolume volume = new PersistentVolumeBuilder()
                .withNewSpec()
                .withAccessModes(mode)
                .addToCapacity("storage", new Quantity("2"))
                .endSpec()
                .build();

        assertThat(NodeVolumeExpander.need(new BoundClaim(claim, volume), known))
                .isEqualTo(need);
    }
}
