package org.nakhoda.client.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @Test
    void a_mount_point_is_emptied_and_a_directory_with_one_inside_is_left_alone(@TempDir Path parent)
            throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
        Path disk = Files.createDirectory(parent.resolve("disk"));
        HostCommand.run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", disk.toString());
        try {
            Path file =
                    Files.createFile(Files.createDirectory(disk.resolve("pki")).resolve("ca.crt"));

            assertThatThrownBy(() -> FileTree.delete(parent)).hasMessageContaining(disk + " is still mounted");
            assertThat(file).exists();

            FileTree.delete(disk);
            assertThat(disk).isEmptyDirectory();
        } finally {
            HostCommand.run("umount", disk.toString());
        }
    }
}
