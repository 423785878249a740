package org.nakhoda.apiserver.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.AuditSettings;

class AuditLogFileTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-03-10T12:00:00Z"), ZoneOffset.UTC);
    private static final int OVER_HALF = 600_000;

    @TempDir
    Path folder;

    /** An event of each letter; no two of them fit a megabyte. */
    private void write(String letters, int megabytes, int days, int backups, boolean compress) throws IOException {
        Path file = folder.resolve("audit.log");
        var settings = new AuditSettings.Log(
                Optional.of(file), AuditSettings.Mode.BLOCKING, megabytes, Duration.ofDays(days), backups, compress);
        AuditLogFile log = new AuditLogFile(file, settings, Runnable::run, CLOCK);
        log.prepare(fault -> {
            throw new AssertionError(fault);
        });
        log.deliver(letters.chars()
                .mapToObj(letter -> Character.toString(letter).repeat(OVER_HALF).getBytes(StandardCharsets.UTF_8))
                .toList());
        log.stop();
    }

    @Test
    void the_newest_files_are_kept_compressed_and_private() throws IOException {
        write("abcde", 1, 0, 2, true);

        String newest = "audit-2026-03-10T12-00-00.003.log.gz";
        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("audit.log", newest, "audit-2026-03-10T12-00-00.002.log.gz")
                .allSatisfy(name -> assertThat(Files.getPosixFilePermissions(folder.resolve(name)))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------")));
        assertThat(folder.resolve("audit.log")).hasContent("e".repeat(OVER_HALF));
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(folder.resolve(newest)))) {
            assertThat(packed).hasContent("d".repeat(OVER_HALF));
        }
    }

    @Test
    void old_files_go_at_the_start_and_those_of_others_stay() throws IOException {
        List<String> staying = List.of(
                "audit.log",
                "audit-2026-03-09T00-00-00.000.log",
                "audit-notes-of-23-characters!.log",
                "other-2020-01-01T00-00-00.000.log");
        for (String name : staying) {
            Files.createFile(folder.resolve(name));
        }
        Files.createFile(folder.resolve("audit-2026-03-08T00-00-00.000.log.gz"));

        write("", 1, 2, 0, false);

        assertThat(folder.toFile().list()).containsExactlyInAnyOrderElementsOf(staying);
    }

    @Test
    void a_file_without_a_limit_is_continued_after_a_torn_line() throws IOException {
        Path file = Files.writeString(folder.resolve("audit.log"), "torn");

        write("ab", 0, 0, 0, false);

        assertThat(Files.readAllLines(file)).map(String::length).containsExactly(4, OVER_HALF, OVER_HALF);
    }
}
