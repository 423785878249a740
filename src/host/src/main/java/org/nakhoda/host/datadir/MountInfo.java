package org.nakhoda.host.datadir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A mounted file system, as the kernel tells of it.
 *
 * @param options such as {@code ro} and {@code noexec}
 */
public record MountInfo(Path point, String type, Set<String> options) {
    private static final Path TABLE = Path.of("/proc/self/mounts");

    public MountInfo {
        options = Set.copyOf(options);
    }

    /** The one that a path lies on, whether or not the path is there. */
    public static Optional<MountInfo> of(Path path) throws IOException {
        return of(path, table());
    }

    /** What is mounted at or below a path, in the order of mounting. A link is not followed. */
    public static List<Path> pointsUnder(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            return List.of();
        }
        // the path itself is not touched: it may be the mount of a server that does not answer
        Path real = parent == null ? path : parent.toRealPath().resolve(path.getFileName());
        return table().stream()
                .map(line -> point(line.split(" ", 3)[1]))
                .filter(point -> point.startsWith(real))
                .toList();
    }

    /** Whether something is mounted at this very path. */
    public static boolean isAt(Path path) throws IOException {
        List<Path> points = pointsUnder(path);
        if (points.isEmpty()) {
            return false;
        }
        Path parent = path.toAbsolutePath().getParent();
        return parent == null || points.contains(parent.toRealPath().resolve(path.getFileName()));
    }

    /** Somebody's mount may have a name that is no UTF-8. */
    private static List<String> table() throws IOException {
        return new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** Of two at the same point the later one hides the other. */
    static Optional<MountInfo> of(Path path, List<String> table) {
        return table.stream()
                .map(MountInfo::parse)
                .filter(mount -> path.startsWith(mount.point))
                .reduce((one, next) -> Comparator.comparingInt((MountInfo mount) -> mount.point.getNameCount())
                                        .compare(next, one)
                                >= 0
                        ? next
                        : one);
    }

    private static MountInfo parse(String line) {
        String[] fields = line.split(" ");
        return new MountInfo(point(fields[1]), fields[2], Set.of(fields[3].split(",")));
    }

    private static Path point(String field) {
        return Path.of(field.replace("\\040", " ")
                .replace("\\011", "\t")
                .replace("\\012", "\n")
                .replace("\\134", "\\"));
    }
}
