package org.nakhoda.host.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.Settings;

class DataPermissionsTest {
    @TempDir
    private Path data;

    private Settings settings() {
        return Settings.of(Map.of("data-dir", data.toString(), "node-name", "n", "node-address", "127.0.0.1"));
    }

    private void create(String directory, String mode) throws IOException {
        Files.setPosixFilePermissions(
                Files.createDirectories(data.resolve(directory)), PosixFilePermissions.fromString(mode));
    }

    private String mode(String path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(path)));
    }

    @Test
    void anExistingDataDirectoryIsClosedAndVolumesKeepTheirModes() throws IOException {
        List<String> closed =
                List.of("node", "volumes", "payara", "cni", "cdi", "masters", "restore", "logs", "pki", "run");
        for (String directory : closed) {
            create(directory, "rwxr-xr-x");
        }
        create("", "rwxr-xr-x");
        create("postgres", "rwxr-xr-x");
        create("volumes/claim", "rwxrwxrwx");
        Files.writeString(data.resolve("nakhoda.properties"), "");

        DataPermissions.restrict(settings());

        for (String directory : closed) {
            assertThat(mode(directory)).as(directory).isEqualTo("rwx------");
        }
        assertThat(mode("nakhoda.properties")).isEqualTo("rw-------");
        assertThat(mode("volumes/claim")).isEqualTo("rwxrwxrwx");
        assertThat(List.of(mode(""), mode("postgres"))).containsOnly("rwxr-xr-x");
    }

    @Test
    void aNewNodeStartsClosedAndDoesNotLookLikeOneOfSeveralMasters() throws IOException {
        DataPermissions.restrict(settings());

        assertThat(List.of(mode("node"), mode("volumes"))).containsOnly("rwx------");
        assertThat(data.resolve("masters")).doesNotExist();
    }
}
