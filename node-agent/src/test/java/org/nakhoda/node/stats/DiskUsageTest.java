package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.spec.PodFixtures;
import org.nakhoda.node.volume.DirectoryTrees;
import org.nakhoda.node.volume.PodDirectoryLayout;

class DiskUsageTest {
    private static final long MIB = 1 << 20;

    @TempDir
    private Path directory;

    @Test
    void blocksAreCountedOnceAtAnyDepthAndNotBehindSymlinks() throws IOException {
        Files.write(directory.resolve("outside"), new byte[4 << 20]);
        Path volume = Files.createDirectory(directory.resolve("volume"));
        HostCommand.run("bash", "-ec", """
                cd "$1"; ln -s .. link; mkfifo pipe; truncate -s 3G sparse
                for i in {1..25}; do mkdir "$2"; cd "$2"; done
                head -c 1048576 /dev/urandom > file; ln file again""", "bash", volume.toString(), "d".repeat(200));
        try {
            DiskUsage use = DiskUsage.allocated(volume);

            assertThat(use.bytes()).isBetween(MIB, 2 * MIB - 1);
            assertThat(use.inodes()).isEqualTo(31);
        } finally {
            DirectoryTrees.delete(volume);
        }
    }

    @Test
    void theHostsFileAndTerminationMessagesCountAsThePodsStorage() throws IOException {
        PodDirectoryLayout files = PodDirectoryLayout.under(directory);
        Files.write(
                Files.createDirectories(files.terminationMessages("uid-1", "web"))
                        .resolve("message"),
                new byte[1 << 20]);
        Files.write(files.etcHosts("uid-1"), new byte[1 << 20]);

        assertThat(DiskUsage.ofPodFiles(files, List.of(PodFixtures.pod()))
                        .get("uid-1")
                        .bytes())
                .isBetween(2 * MIB, 3 * MIB);
    }
}
