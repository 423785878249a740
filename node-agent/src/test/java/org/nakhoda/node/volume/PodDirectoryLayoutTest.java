package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.budget.PodWorkerHeapBudget;
import org.nakhoda.node.spec.RandomText;

class PodDirectoryLayoutTest {
    @TempDir
    private Path data;

    @Test
    void aTmpfsThatAnEarlierReleaseMountedIsClosedAndItsVolumesKeepTheirModes() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
        PodDirectoryLayout files = PodDirectoryLayout.under(data);
        Path kubeletDir = Files.createDirectories(files.kubelet());
        HostCommand.run(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "nodev,size=1m",
                "tmpfs",
                Files.createDirectories(files.memory()).toString());
        try {
            Path secret = Files.createDirectories(files.memoryVolume("uid-1", "secret"));
            FileModes.set(secret, 0777);

            files.restrict();

            assertThat(FileModes.get(files.memory()) & 0777).isEqualTo(0700);
            assertThat(FileModes.get(files.pods())).isEqualTo(0700);
            assertThat(FileModes.get(kubeletDir) & 0027).isZero();
            assertThat(FileModes.get(files.logs()) & 0027).isZero();
            assertThat(FileModes.get(secret)).isEqualTo(0777);
        } finally {
            AgentMounts.removeAll(files.memory());
        }
    }

    @Test
    void everyNameIsExactlyOneLevelOfItsPath() throws Exception {
        PodDirectoryLayout files = PodDirectoryLayout.under(data);
        List<BiFunction<String, String, Path>> paths = List.of(
                files::volume,
                files::claimed,
                files::memoryVolume,
                files::pins,
                files::terminationMessages,
                (uid, name) -> files.logs(name, name, uid),
                (uid, name) -> files.persistent(uid));
        for (BiFunction<String, String, Path> path : paths) {
            RandomText.forAll(IllegalArgumentException.class, text -> {
                Path built = path.apply(text.next(), text.next());

                assertThat(built.normalize().startsWith(data)).isTrue();
                assertThat(built.normalize().getNameCount())
                        .isEqualTo(path.apply("u", "n").getNameCount());
            });
        }
    }

    @Test
    void projectedFilesStayInsideTheirVolume() throws Exception {
        RandomText.forAll(VolumeException.class, text -> {
            String path = text.next().replace("\u00e9", "e");

            VolumePayload payload = new VolumePayload(new PodWorkerHeapBudget(Integer.MAX_VALUE).lease());
            payload.add(path, new VolumePayload.Content(new byte[0], 0644, null));

            String written = payload.files().keySet().iterator().next();
            assertThat(data.resolve(written).normalize().toString()).isEqualTo(data + "/" + written);
            assertThat(data.resolve(path).normalize().toString()).isEqualTo(data + "/" + written);
        });
    }

    @Test
    void subPathsStayInsideTheirVolume() throws Exception {
        Path volume = Files.createDirectory(data.resolve("volume")).toRealPath();
        Files.createSymbolicLink(volume.resolve("a"), data);
        RandomText.forAll(VolumeException.class, text -> assertThat(
                        SubPaths.resolve(volume, text.next().replace("\u00e9", "e"))
                                .toRealPath()
                                .startsWith(volume))
                .isTrue());

        assertThat(data.toFile().list()).containsExactly("volume");
        assertThatThrownBy(() -> SubPaths.resolve(volume, "d/".repeat(2000))).hasMessageContaining("255 levels");
    }
}
