package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.host.process.HostCommand;

class FsGroupOwnershipTest {
    private static final int GROUP = 4242;

    private Path volume;
    private Path outside;

    @BeforeEach
    void aVolumeAndWhatIsNotItsOwn(@TempDir Path folder) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "giving files away needs root");
        volume = Files.createDirectory(folder.resolve("volume"));
        outside = folder.resolve("outside");
        closedFolderWithAFile(outside);
        closedFolderWithAFile(volume.resolve("folder"));
    }

    private static void closedFolderWithAFile(Path folder) throws IOException {
        FileModes.set(Files.createDirectory(folder), 01700);
        FileModes.set(Files.createFile(folder.resolve("file")), 0600);
    }

    private static String state(Path folder) throws IOException {
        Path file = folder.resolve("file");
        return "%o %s, %o %s"
                .formatted(
                        FileModes.get(folder),
                        Files.getAttribute(folder, "unix:gid"),
                        FileModes.get(file),
                        Files.getAttribute(file, "unix:gid"));
    }

    @Test
    void folders_and_files_become_the_groups_and_links_and_pipes_are_passed_over() throws IOException {
        String before = state(outside);
        Files.createSymbolicLink(volume.resolve("to a folder"), outside);
        Files.createSymbolicLink(volume.resolve("to a file"), outside.resolve("file"));
        HostCommand.run("mkfifo", volume.resolve("pipe").toString());
        assertThat(FsGroupOwnership.isGiven(volume, GROUP)).isFalse();

        FsGroupOwnership.give(volume, GROUP);

        assertThat(state(volume.resolve("folder"))).isEqualTo("3770 4242, 660 4242");
        assertThat(state(outside)).isEqualTo(before);
        assertThat(FsGroupOwnership.isGiven(volume, GROUP)).isTrue();
    }

    @Test
    void a_held_folder_stays_the_same_when_a_link_takes_its_name_and_the_link_is_not_entered() throws IOException {
        try (OpenDirectory root = OpenDirectory.of(volume);
                OpenDirectory held = root.folder(Path.of("folder"))) {
            Path moved = Files.move(volume.resolve("folder"), volume.resolve("moved"));
            Files.createSymbolicLink(volume.resolve("folder"), outside);

            assertThat(Files.isSameFile(held.path(), moved)).isTrue();
            assertThatThrownBy(() -> root.folder(Path.of("folder"))).isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    void nothing_outside_changes_while_another_pod_exchanges_files_and_folders_for_links() throws IOException {
        String before = state(outside);
        Path file = Files.createFile(volume.resolve("file"));
        Path toFolder = Files.createSymbolicLink(volume.resolveSibling("to a folder"), outside);
        Path toFile = Files.createSymbolicLink(volume.resolveSibling("to a file"), outside.resolve("file"));
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> otherPod = CompletableFuture.runAsync(() -> {
            while (!over.get()) {
                exchange(volume.resolve("folder"), toFolder);
                exchange(file, toFile);
            }
        });
        try (OpenDirectory root = OpenDirectory.withoutDevices(volume)) {
            for (int i = 0; i < 5000; i++) {
                FsGroupOwnership.give(root, GROUP);
            }
        } finally {
            over.set(true);
            otherPod.join();
        }

        assertThat(state(outside)).isEqualTo(before);
        assertThat(FsGroupOwnership.isGiven(volume, GROUP)).isTrue();
    }

    /** To and fro, and so that there is something to change again. */
    private void exchange(Path entry, Path link) {
        Path aside = volume.resolveSibling("aside");
        try {
            Files.move(entry, aside, StandardCopyOption.ATOMIC_MOVE);
            Files.move(link, entry, StandardCopyOption.ATOMIC_MOVE);
            FileModes.set(aside, 0700);
            Files.move(entry, link, StandardCopyOption.ATOMIC_MOVE);
            Files.move(aside, entry, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void the_folders_of_a_sub_path_are_made_with_the_mode_of_the_one_above() throws Exception {
        FileModes.set(volume, 03777);

        assertThat(FileModes.get(SubPaths.resolve(volume, "one/two"))).isEqualTo(03777);
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_named_pipe_that_replaces_a_file_does_not_block() throws IOException {
        Path file = Files.createFile(volume.resolve("file"));
        Path pipe = volume.resolveSibling("pipe");
        HostCommand.run("mkfifo", "-m", "600", pipe.toString());
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> otherPod = CompletableFuture.runAsync(() -> {
            while (!over.get()) {
                exchange(file, pipe);
            }
        });
        try (OpenDirectory root = OpenDirectory.withoutDevices(volume)) {
            for (int i = 0; i < 1000; i++) {
                FsGroupOwnership.give(root, GROUP);
            }
        } finally {
            over.set(true);
            otherPod.join();
        }
    }

    @Test
    void what_cannot_be_changed_is_named_and_the_rest_is_changed() throws IOException {
        Path snapshots = Files.createDirectory(volume.resolve(".snapshot"));
        HostCommand.run("mount", "-t", "tmpfs", "-o", "ro", "tmpfs", snapshots.toString());
        try (OpenDirectory root = OpenDirectory.of(volume)) {
            assertThat(FsGroupOwnership.give(root, GROUP))
                    .contains("fsGroup 4242 was not applied to 1 of the volume's files and directories."
                            + " The first is ./.snapshot: Read-only file system");
        } finally {
            AgentMounts.removeAll(volume);
        }

        assertThat(state(volume.resolve("folder"))).isEqualTo("3770 4242, 660 4242");
        assertThat(FsGroupOwnership.isGiven(volume, GROUP)).isTrue();
    }

    @Test
    void a_program_that_another_pod_runs_does_not_fail_the_volume() throws IOException {
        Path program = Files.copy(Path.of("/bin/cat"), volume.resolve("cat"));
        FileModes.set(program, 0755);
        Process running = new ProcessBuilder(program.toString()).start();
        try {
            FsGroupOwnership.give(volume, GROUP);
        } finally {
            running.destroy();
        }

        assertThat(Files.getAttribute(program, "unix:gid")).isEqualTo(GROUP);
    }

    @Test
    void a_device_node_cannot_be_opened_through_the_held_volume_and_no_mount_is_left() throws IOException {
        // the numbers of /dev/null
        HostCommand.run("mknod", volume.resolve("folder/device").toString(), "c", "1", "3");

        try (OpenDirectory root = OpenDirectory.withoutDevices(volume);
                OpenDirectory inner = root.folder(Path.of("folder"))) {
            assertThat(Files.readAllBytes(inner.path().resolve("file"))).isEmpty();
            assertThatThrownBy(() -> Files.readAllBytes(inner.path().resolve("device")))
                    .isInstanceOf(AccessDeniedException.class);
            assertThat(MountInfo.pointsUnder(volume)).isEmpty();
        }
    }
}
