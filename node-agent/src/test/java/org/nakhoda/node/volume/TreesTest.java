package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.client.host.Command;

class TreesTest {
    @Test
    void nothing_is_deleted_of_a_folder_with_a_mount_inside(@TempDir Path folder) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
        Path data =
                Files.writeString(Files.createDirectory(folder.resolve("disk")).resolve("data"), "precious");
        Path pod = folder.resolve("pod");
        Path volume = Files.createDirectories(pod.resolve("a volume"));
        // of the same file system, so that nothing but the table of mounts tells
        Command.run("mount", "--bind", data.getParent().toString(), volume.toString());
        try {
            assertThatThrownBy(() -> Trees.delete(pod)).hasMessageContaining("a volume is still mounted");
            assertThatThrownBy(() -> Trees.delete(volume)).hasMessageContaining("it is still mounted");
        } finally {
            Command.run("umount", volume.toString());
        }

        Trees.delete(pod);

        assertThat(pod).doesNotExist();
        assertThat(data).hasContent("precious");
    }
}
