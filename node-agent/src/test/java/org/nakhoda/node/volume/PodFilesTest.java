package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.client.host.Command;

class PodFilesTest {
    @TempDir
    private Path data;

    @Test
    void aTmpfsThatAnEarlierReleaseMountedIsClosedAndItsVolumesKeepTheirModes() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
        PodFiles files = PodFiles.under(data);
        Path kubeletDir = Files.createDirectory(data.resolve("kubelet"));
        Command.run(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "nodev,size=1m",
                "tmpfs",
                Files.createDirectories(files.memory()).toString());
        try {
            Path secret = Files.createDirectories(files.memoryVolume("uid-1", "secret"));
            Modes.set(secret, 0777);

            files.restrict(kubeletDir);

            assertThat(Modes.get(files.memory()) & 0777).isEqualTo(0700);
            assertThat(Modes.get(files.pods())).isEqualTo(0700);
            assertThat(Modes.get(kubeletDir) & 0027).isZero();
            assertThat(Modes.get(files.logs()) & 0027).isZero();
            assertThat(Modes.get(secret)).isEqualTo(0777);
        } finally {
            Mounts.removeAll(files.memory());
        }
    }
}
