package org.nakhoda.node.csi;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.node.spec.RandomText;

class CsiPathsTest {
    private final CsiMountPaths folder = new CsiMountPaths(Path.of("/k"), Path.of("/s"));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void each_name_is_one_level_of_the_target_path(boolean block) throws Exception {
        RandomText.forAll(IllegalArgumentException.class, text -> {
            Path target = folder.target(text.next(), text.next(), block);

            assertThat(target.toString())
                    .isEqualTo(target.normalize().toString())
                    .matches(
                            block
                                    ? "/k/plugins/kubernetes.io/csi/volumeDevices/publish/[^/]+/[^/]+"
                                    : "/k/pods/[^/]+/volumes/kubernetes.io~csi/[^/]+/mount");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void each_name_is_one_level_of_the_staging_path(boolean block) throws Exception {
        RandomText.forAll(IllegalArgumentException.class, text -> {
            Path staging = folder.staging(subject(text, block));

            assertThat(staging.toString())
                    .isEqualTo(staging.normalize().toString())
                    .matches("/k/plugins/kubernetes.io/csi/"
                            + (block ? "volumeDevices/staging/[^/]+" : "[^/]+/[0-9a-f]{64}/globalmount"));
        });
    }

    @Test
    void a_publication_is_a_file_of_the_state_directory() throws Exception {
        Path directory = Path.of("/node/csi");

        RandomText.forAll(IllegalArgumentException.class, text -> assertThat(
                        VolumePublicationStore.file(directory, subject(text, false))
                                .getParent())
                .isEqualTo(directory));
    }

    private static VolumePublication.Subject subject(RandomText text, boolean block) {
        return new VolumePublication.Subject(
                text.next(), text.next(), new CsiVolumeId(text.next(), text.next()), text.next(), block, false, "");
    }
}
