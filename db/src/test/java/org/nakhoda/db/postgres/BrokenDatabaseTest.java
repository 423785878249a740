package org.nakhoda.db.postgres;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class BrokenDatabaseTest {
    @TempDir
    Path directory;

    @Test
    void aServerThatGivesUpAtItsStartSaysWhyAndNobodyWaitsForIt() throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path home = DatabaseTemplate.in(directory.resolve("postgres"));
        Files.delete(home.resolve("data/PG_VERSION"));

        assertThatThrownBy(
                        () -> EmbeddedPostgres.start(home, directory.resolve("postgres.log"), Duration.ofSeconds(30)))
                .isInstanceOf(PostgresStartException.class)
                .hasMessageContaining("is not a valid data directory; File ")
                .hasMessageContaining("postgres.log");
    }
}
