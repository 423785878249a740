package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.host.process.HostCommand;

class SubPathsTest {
    @TempDir
    Path folder;

    private Path volume;
    private Path pins;
    private Path nodes;

    @BeforeEach
    void aVolumeBesideTheNodesFiles() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounts need root");
        volume = folder.resolve("volume");
        pins = folder.resolve("pins");
        nodes = folder.resolve("node");
        Files.writeString(Files.createDirectories(volume.resolve("a/b")).resolve("file"), "the pod's");
        Files.writeString(Files.createDirectories(nodes.resolve("a/b")).resolve("file"), "the node's");
    }

    @AfterEach
    void nothingStaysMounted() throws IOException {
        if (pins != null) {
            SubPaths.release(pins);
            assertThat(pins).doesNotExist();
            assertThat(nodes.resolve("a/b/file")).hasContent("the node's");
        }
    }

    private void exchangeForALink(String piece) throws IOException {
        Files.move(volume.resolve(piece), volume.resolve("aside"));
        Files.createSymbolicLink(volume.resolve(piece), nodes.resolve(piece));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a/b", "a/b/file"})
    void a_link_that_comes_after_the_check_is_refused(String piece) throws Exception {
        Path part = SubPaths.resolve(volume, "a/b/file");
        exchangeForALink(piece);

        assertThatThrownBy(() -> SubPaths.pin(volume, part, pins)).isInstanceOf(VolumeException.class);
    }

    @Test
    void a_link_that_comes_later_changes_nothing() throws Exception {
        Path file = SubPaths.pin(volume, SubPaths.resolve(volume, "a/b/file"), pins);
        Path above = SubPaths.pin(volume, SubPaths.resolve(volume, "a/b"), pins);
        exchangeForALink("a");

        assertThat(file).hasContent("the pod's");
        assertThat(above.resolve("file")).hasContent("the pod's");
    }

    @Test
    void what_is_mounted_inside_is_seen_and_stays() throws Exception {
        AgentMounts.ensureMemory(volume, 0);
        try {
            HostCommand.run("mount", "--make-shared", volume.toString());
            AgentMounts.ensureMemory(volume.resolve("a/disk"), 0);
            Files.writeString(volume.resolve("a/disk/file"), "kept");

            assertThat(SubPaths.pin(volume, SubPaths.resolve(volume, "a"), pins).resolve("disk/file"))
                    .exists();
            SubPaths.release(pins);

            assertThat(volume.resolve("a/disk/file")).hasContent("kept");
        } finally {
            AgentMounts.removeAll(volume);
        }
    }
}
