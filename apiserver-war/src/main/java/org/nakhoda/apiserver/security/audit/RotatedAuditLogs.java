package org.nakhoda.apiserver.security.audit;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.nakhoda.config.settings.AuditSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The earlier files of a log, named as Kubernetes names them: {@code audit-2026-01-31T23-59-59.000.log}, with the time of the
 * rotation in UTC, and {@code .gz} if compressed. No file of another name is touched.
 */
final class RotatedAuditLogs {
    private static final Logger LOG = LoggerFactory.getLogger(RotatedAuditLogs.class);
    private static final String GZIP = ".gz";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss.SSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Path file;
    private final String prefix;
    private final String extension;
    private final Pattern names;
    private final AuditSettings.Log settings;
    private final Executor executor;
    private final Clock clock;
    private final Object tidying = new Object();

    RotatedAuditLogs(Path file, AuditSettings.Log settings, Executor executor, Clock clock) {
        String name = String.valueOf(file.getFileName());
        int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
        this.file = file;
        this.prefix = name.substring(0, dot) + "-";
        this.extension = name.substring(dot);
        this.names = Pattern.compile(Pattern.quote(prefix) + "(.{23})" + Pattern.quote(extension) + "(?:\\.gz)?");
        this.settings = settings;
        this.executor = executor;
        this.clock = clock;
    }

    /** Events may hold secrets. A file that is there keeps its permissions. */
    static void createPrivate(Path file) throws IOException {
        if (!Files.exists(file)) {
            if (!Files.isDirectory(file.getParent())) {
                Files.createDirectories(file.getParent());
            }
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
    }

    /** Makes the log the newest of the earlier ones, also if the clock was set back; unless somebody has removed it. */
    void rotate() throws IOException {
        if (Files.exists(file)) {
            Instant now = clock.instant();
            Instant next =
                    newestFirst().stream().findFirst().orElse(Instant.EPOCH).plusMillis(1);
            Files.move(file, named(now.isAfter(next) ? now : next, ""));
            tidySoon();
        }
    }

    /** Removes those that are too many or too old, and compresses the others if that is wanted. */
    void tidySoon() {
        executor.execute(() -> {
            synchronized (tidying) {
                try {
                    tidy();
                } catch (NoSuchFileException e) {
                    LOG.debug("Rotated files of {} were removed by another process", file, e);
                } catch (IOException | UncheckedIOException e) {
                    LOG.warn(
                            "Failed to clean up the rotated files of {}, retrying at the next rotation: {}",
                            file,
                            e.toString());
                }
            }
        });
    }

    private void tidy() throws IOException {
        Instant oldest =
                settings.maxAge().isZero() ? Instant.MIN : clock.instant().minus(settings.maxAge());
        List<Instant> kept = new ArrayList<>();
        for (Instant time : newestFirst()) {
            if (time.isBefore(oldest) || settings.maxBackups() > 0 && kept.size() == settings.maxBackups()) {
                Files.deleteIfExists(named(time, ""));
                Files.deleteIfExists(named(time, GZIP));
            } else {
                kept.add(time);
            }
        }
        for (Instant time : kept) {
            if (settings.compress() && Files.exists(named(time, ""))) {
                compress(named(time, ""), named(time, GZIP));
            }
        }
    }

    /** The plain file goes last, so that what a crash interrupts is done again. */
    private static void compress(Path plain, Path packed) throws IOException {
        createPrivate(packed);
        try (FileOutputStream out = new FileOutputStream(packed.toFile());
                GZIPOutputStream gzip = new GZIPOutputStream(out, 64 * 1024)) {
            Files.copy(plain, gzip);
            gzip.finish();
            out.getFD().sync();
        }
        Files.delete(plain);
    }

    private List<Instant> newestFirst() throws IOException {
        try (Stream<Path> files = Files.list(file.getParent())) {
            return files.flatMap(other -> timeOf(other).stream())
                    .distinct()
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private Optional<Instant> timeOf(Path other) {
        Matcher name = names.matcher(other.getFileName().toString());
        try {
            return name.matches() ? Optional.of(TIME.parse(name.group(1), Instant::from)) : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private Path named(Instant time, String suffix) {
        return file.resolveSibling(prefix + TIME.format(time) + extension + suffix);
    }
}
