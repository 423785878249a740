package org.nakhoda.node.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.storage.CSIDriverSpec;
import io.fabric8.kubernetes.api.model.storage.CSIDriverSpecBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.node.csi.grpc.Ability;
import org.nakhoda.node.spec.RandomText;
import org.nakhoda.node.volume.BoundClaim;
import org.nakhoda.node.volume.VolumeException;

class CsiVolumeRequestTest {
    private static final Pod POD = new PodBuilder()
            .withNewMetadata()
            .withUid("u")
            .withNamespace("shop")
            .endMetadata()
            .withNewSpec()
            .withNewSecurityContext()
            .withFsGroup(2000L)
            .endSecurityContext()
            .addNewVolume()
            .withName("read")
            .withNewPersistentVolumeClaim("data", true)
            .endVolume()
            .addNewVolume()
            .withName("other")
            .withNewPersistentVolumeClaim("archive", true)
            .endVolume()
            .addNewVolume()
            .withName("write")
            .withNewPersistentVolumeClaim("data", false)
            .endVolume()
            .addNewVolume()
            .withName("inline")
            .withNewCsi()
            .withDriver("d")
            .endCsi()
            .endVolume()
            .endSpec()
            .build();

    private static CsiVolumeRequest order(int index, String mode, String fsType) {
        PersistentVolume volume = new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName("pv")
                .endMetadata()
                .withNewSpec()
                .withAccessModes(mode)
                .withNewCsi()
                .withDriver("d")
                .withVolumeHandle("h")
                .withFsType(fsType)
                .endCsi()
                .endSpec()
                .build();
        return new CsiVolumeRequest(
                POD,
                POD.getSpec().getVolumes().get(index),
                Optional.of(new BoundClaim(new PersistentVolumeClaim(), volume)),
                volume.getSpec().getCsi());
    }

    @ParameterizedTest
    @CsvSource({
        "ReadWriteOnce, SINGLE_NODE_WRITER, SINGLE_NODE_MULTI_WRITER",
        "ReadWriteOncePod, SINGLE_NODE_WRITER, SINGLE_NODE_SINGLE_WRITER",
        "ReadOnlyMany, MULTI_NODE_READER_ONLY, MULTI_NODE_READER_ONLY",
        "ReadWriteMany, MULTI_NODE_MULTI_WRITER, MULTI_NODE_MULTI_WRITER"
    })
    void a_driver_hears_only_of_access_modes_that_it_knows(String mode, String ofOld, String ofNew) {
        CsiVolumeRequest order = order(0, mode, "ext4");

        assertThat(order.capability(Set.of()).getAccessMode().getMode()).hasToString(ofOld);
        assertThat(order.capability(Set.of(Ability.SINGLE_NODE_MULTI_WRITER))
                        .getAccessMode()
                        .getMode())
                .hasToString(ofNew);
    }

    @ParameterizedTest
    @CsvSource({
        "ReadWriteOnceWithFSType, ReadWriteOnce, ext4, true",
        "ReadWriteOnceWithFSType, ReadWriteOncePod, ext4, true",
        "ReadWriteOnceWithFSType, ReadWriteOnce, , false",
        "ReadWriteOnceWithFSType, ReadWriteMany, ext4, false",
        "File, ReadWriteMany, , true",
        "None, ReadWriteOnce, ext4, false"
    })
    void the_drivers_policy_says_whether_files_go_to_the_pods_group(
            String policy, String mode, String fsType, boolean given) {
        Optional<CSIDriverSpec> driver =
                Optional.of(new CSIDriverSpecBuilder().withFsGroupPolicy(policy).build());

        assertThat(order(0, mode, fsType).groupToGive(driver, Set.of()).isPresent())
                .isEqualTo(given);
    }

    @Test
    void a_driver_that_can_mount_for_a_group_does_so_instead_of_the_agent() {
        CsiVolumeRequest order = order(0, "ReadWriteOnce", "ext4");
        Set<Ability> able = Set.of(Ability.VOLUME_MOUNT_GROUP);

        assertThat(order.capability(able).getMount().getVolumeMountGroup()).isEqualTo("2000");
        assertThat(order.groupToGive(Optional.empty(), able)).isEmpty();
        assertThat(order.capability(Set.of()).getMount().getVolumeMountGroup()).isEmpty();
    }

    @Test
    void a_claim_that_a_pod_names_twice_is_one_volume_and_writable_if_either_is() {
        CsiMountPaths folder = new CsiMountPaths(Path.of("/k"), Path.of("/s"));

        assertThat(CsiVolumeRequest.twins(POD, "write"))
                .extracting(Volume::getName)
                .containsExactly("read", "write");
        assertThat(order(0, "ReadWriteOnce", "").subject(folder).readOnly()).isFalse();
        assertThat(order(1, "ReadWriteOnce", "").subject(folder).readOnly()).isTrue();
    }

    @Test
    void an_inline_volume_needs_a_driver_that_says_it_is_for_such() throws VolumeException {
        CsiVolumeRequest inline = CsiVolumeRequest.of(
                        POD, POD.getSpec().getVolumes().get(3), null, Optional::empty)
                .orElseThrow();

        assertThatThrownBy(() -> inline.checkLifecycle(Optional.empty())).hasMessageContaining("volumeLifecycleModes");
        inline.checkLifecycle(Optional.of(
                new CSIDriverSpecBuilder().withVolumeLifecycleModes("Ephemeral").build()));
    }

    @Test
    void mount_options_reach_the_driver_as_they_are_and_only_from_a_persistent_volume() throws Exception {
        RandomText.forAll(VolumeException.class, text -> {
            List<String> options = List.of(text.next(), text.next());
            CsiVolumeRequest claimed = order(0, "ReadWriteOnce", text.next());
            claimed.bound().orElseThrow().volume().getSpec().setMountOptions(options);
            Volume inline = new VolumeBuilder()
                    .withName("inline")
                    .withNewCsi()
                    .withDriver("d")
                    .withFsType(text.next())
                    .addToVolumeAttributes("mountOptions", text.next())
                    .endCsi()
                    .build();

            assertThat(claimed.capability(Set.of()).getMount().getMountFlagsList())
                    .containsExactlyElementsOf(options);
            assertThat(CsiVolumeRequest.of(POD, inline, null, Optional::empty)
                            .orElseThrow()
                            .capability(Set.of())
                            .getMount()
                            .getMountFlagsList())
                    .isEmpty();
        });
    }
}
