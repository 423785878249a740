package org.nakhoda.client.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostTest {
    @TempDir
    Path directory;

    @Test
    void aTakenPortIsNamedWithTheSettingThatChangesIt() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            assertThat(PortCheck.fault("0.0.0.0", taken.getLocalPort(), "api-port"))
                    .hasValueSatisfying(fault -> assertThat(fault)
                            .contains(Integer.toString(taken.getLocalPort()))
                            .contains("--api-port"));
        }
    }

    @Test
    void whoHoldsAPortIsNamed() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(PortCheck.fault("127.0.0.1", taken.getLocalPort(), "api-port"))
                    .hasValueSatisfying(fault -> assertThat(fault)
                            .contains("held by ")
                            .contains("process " + ProcessHandle.current().pid()));
        }
    }

    @Test
    void anAddressOfAnotherMachineIsNoMatterOfPorts() throws Exception {
        assertThat(PortCheck.fault("192.0.2.1", 6443, "api-port")).hasValueSatisfying(fault -> assertThat(fault)
                .contains("192.0.2.1 is no address of this machine", "--api-address"));
    }

    @Test
    void ofMountsTheInnermostAndAmongThoseTheLastCounts() {
        List<String> table = List.of(
                "/dev/vda / ext4 rw,relatime 0 0",
                "tmpfs /my\\040data tmpfs ro,noexec 0 0",
                "/dev/vdb /my\\040data ext4 rw,noexec 0 0",
                "/dev/vdc /my\\040data2 ext4 ro 0 0");

        assertThat(Mount.of(Path.of("/my data/nakhoda"), table))
                .hasValue(new Mount(Path.of("/my data"), "ext4", Set.of("rw", "noexec")));
        assertThat(Mount.of(Path.of("/var/lib"), table))
                .hasValueSatisfying(mount -> assertThat(mount.point()).isEqualTo(Path.of("/")));
    }

    @Test
    void aDataDirectoryThatIsALinkIsEmptiedAndLinksInsideAreNotFollowed() throws IOException {
        Path target = Files.createDirectory(directory.resolve("target"));
        Path outside = Files.createFile(
                Files.createDirectory(directory.resolve("outside")).resolve("file"));
        Files.createSymbolicLink(Files.createDirectory(target.resolve("pki")).resolve("link"), outside.getParent());
        Path link = Files.createSymbolicLink(directory.resolve("data"), target);

        FileTree.deleteThroughLink(link);

        assertThat(link).isSymbolicLink().isEmptyDirectory();
        assertThat(outside).exists();
    }

    @Test
    void aFolderThatOthersHaveToPassIsOpenToThem() throws IOException {
        Path closed = Files.createDirectory(
                directory.resolve("closed"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));

        FileTree.createPassable(closed.resolve("data/postgres"));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(closed.resolve("data"))))
                .isEqualTo("rwxr-xr-x");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(closed)))
                .as("what was there stays as it was")
                .isEqualTo("rwx------");
    }

    @Test
    void aPrivateFileIsReplacedWholeAndStaysPrivate() throws IOException {
        Path file = directory.resolve("secret");
        PrivateFiles.write(file, "one");
        PrivateFiles.write(file, "two");

        assertThat(file).hasContent("two");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(file);
        }
    }
}
