package org.nakhoda.host.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.Settings;

class DataDirectoryCheckTest {
    private static final String SOMEBODY_ELSE = "nobody";

    @TempDir
    Path directory;

    @BeforeEach
    void openToAll() throws IOException {
        allow(directory, "rwxr-xr-x");
    }

    @Test
    void aClosedFolderOnTheWayToTheDatabaseIsNamed() throws IOException {
        // given a data folder, not made yet, in somebody's closed home
        Path home = Files.createDirectory(directory.resolve("home"));
        Path data = home.resolve("cluster/data");
        allow(home, "rwx------");

        // then the home is what the database's user is kept from
        assertThat(DataDirectoryCheck.closedTo(SOMEBODY_ELSE, data)).hasValueSatisfying(fault -> assertThat(fault)
                .contains("cannot access " + home + ";", "chmod o+x " + home + "`"));

        allow(home, "rwx--x--x");
        assertThat(DataDirectoryCheck.closedTo(SOMEBODY_ELSE, data)).isEmpty();
    }

    @Test
    void whereAFileIsNoFolderCanBe() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(new DataDirectoryCheck(settings(file.resolve("data"))).faults())
                .singleElement()
                .asString()
                .contains(file + " is not a directory", "--data-dir");
    }

    @Test
    void aKernelsOwnFileSystemTakesNoData() throws IOException {
        assertThat(new DataDirectoryCheck(settings(Path.of("/proc/nakhoda"))).faults())
                .isNotEmpty();
    }

    private static void allow(Path folder, String permissions) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(permissions));
    }

    private static Settings settings(Path data) {
        return Settings.of(Map.of(
                "data-dir",
                data.toString(),
                "node-name",
                "one",
                "node-address",
                "127.0.0.1",
                "control-plane-only",
                "true"));
    }
}
