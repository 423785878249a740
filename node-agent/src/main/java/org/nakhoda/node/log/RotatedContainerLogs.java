package org.nakhoda.node.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** The rotated files of a container's log: {@code 0.log.20260101-000000}, with {@code .gz} once compressed. */
public record RotatedContainerLogs(Path log) {
    private static final int KEPT = 4;
    private static final String PACKED = ".gz";
    private static final String UNFINISHED = ".tmp";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    Path nameAt(Instant now) {
        return beside(log, "." + TIME.format(now));
    }

    /** Keeps the newest four. The very newest stays as it is, for a collector may still be reading it. */
    void tidy() throws IOException {
        for (Path file : newestFirst()) {
            if (file.toString().endsWith(UNFINISHED) || Files.exists(beside(file, PACKED))) {
                Files.delete(file);
            }
        }
        List<Path> files = newestFirst();
        // first what makes room
        for (Path file : files.stream().skip(KEPT).toList()) {
            Files.delete(file);
        }
        for (Path file : files.stream().limit(KEPT).skip(1).toList()) {
            if (!file.toString().endsWith(PACKED)) {
                compress(file);
            }
        }
    }

    private static void compress(Path file) throws IOException {
        Path unfinished = Files.createFile(
                beside(file, UNFINISHED), PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(file)));
        try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(unfinished), 1 << 16)) {
            Files.copy(file, packed);
        }
        Files.move(unfinished, beside(file, PACKED), StandardCopyOption.ATOMIC_MOVE);
        Files.delete(file);
    }

    public void deleteWithTheLog() throws IOException {
        for (Path file : newestFirst()) {
            Files.deleteIfExists(file);
        }
        Files.deleteIfExists(log);
    }

    private List<Path> newestFirst() throws IOException {
        if (!Files.isDirectory(log.getParent())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(log.getParent())) {
            return files.filter(file -> file.getFileName().toString().startsWith(log.getFileName() + "."))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private static Path beside(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }
}
