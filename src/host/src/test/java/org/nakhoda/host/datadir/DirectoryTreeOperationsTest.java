package org.nakhoda.host.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.process.HostCommand;

class DirectoryTreeOperationsTest {
    @Test
    void a_mount_point_is_emptied_and_a_directory_with_one_inside_is_left_alone(@TempDir Path parent)
            throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
        Path disk = Files.createDirectory(parent.resolve("disk"));
        HostCommand.run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", disk.toString());
        try {
            Path file =
                    Files.createFile(Files.createDirectory(disk.resolve("pki")).resolve("ca.crt"));

            assertThatThrownBy(() -> DirectoryTreeOperations.delete(parent))
                    .hasMessageContaining(disk + " is still mounted");
            assertThat(file).exists();

            DirectoryTreeOperations.delete(disk);
            assertThat(disk).isEmptyDirectory();
        } finally {
            HostCommand.run("umount", disk.toString());
        }
    }

    @Test
    void aDataDirectoryThatIsALinkIsEmptiedAndLinksInsideAreNotFollowed(@TempDir Path parent) throws IOException {
        Path target = Files.createDirectory(parent.resolve("target"));
        Path outside = Files.createFile(
                Files.createDirectory(parent.resolve("outside")).resolve("file"));
        Files.createSymbolicLink(Files.createDirectory(target.resolve("pki")).resolve("link"), outside.getParent());
        Path link = Files.createSymbolicLink(parent.resolve("data"), target);

        DirectoryTreeOperations.deleteThroughLink(link);

        assertThat(link).isSymbolicLink().isEmptyDirectory();
        assertThat(outside).exists();
    }

    @Test
    void aFolderThatOthersHaveToPassIsOpenToThem(@TempDir Path parent) throws IOException {
        Path closed = Files.createDirectory(
                parent.resolve("closed"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));

        DirectoryTreeOperations.createPassable(closed.resolve("data/postgres"));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(closed.resolve("data"))))
                .isEqualTo("rwxr-xr-x");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(closed)))
                .as("what was there stays as it was")
                .isEqualTo("rwx------");
    }
}
