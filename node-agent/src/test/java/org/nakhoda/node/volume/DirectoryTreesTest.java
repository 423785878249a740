package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.process.HostCommand;

class DirectoryTreesTest {
    @Test
    void nothing_is_deleted_of_a_folder_with_a_mount_inside(@TempDir Path folder) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
        Path data =
                Files.writeString(Files.createDirectory(folder.resolve("disk")).resolve("data"), "precious");
        Path pod = folder.resolve("pod");
        Path volume = Files.createDirectories(pod.resolve("a volume"));
        // of the same file system, so that nothing but the table of mounts tells
        HostCommand.run("mount", "--bind", data.getParent().toString(), volume.toString());
        try {
            assertThatThrownBy(() -> DirectoryTrees.delete(pod)).hasMessageContaining("a volume is still mounted");
            assertThatThrownBy(() -> DirectoryTrees.delete(volume)).hasMessageContaining("it is still mounted");
        } finally {
            HostCommand.run("umount", volume.toString());
        }

        DirectoryTrees.delete(pod);

        assertThat(pod).doesNotExist();
        assertThat(data).hasContent("precious");
    }

    @Test
    void a_tree_deeper_than_the_longest_path_is_deleted_and_its_links_and_pipes_are_not_opened(@TempDir Path directory)
            throws IOException {
        Path outside = Files.writeString(
                Files.createDirectory(directory.resolve("outside")).resolve("file"), "kept");
        Path volume = Files.createDirectory(directory.resolve("volume"));
        Files.createSymbolicLink(volume.resolve("link"), outside.getParent());
        HostCommand.run(
                "sh",
                "-c",
                "cd \"$1\" && mkfifo pipe && mkdir -p \"$2\"",
                "sh",
                volume.toString(),
                ("d".repeat(99) + "/").repeat(100));

        DirectoryTrees.delete(volume);

        assertThat(volume).doesNotExist();
        assertThat(outside).hasContent("kept");
    }
}
