package org.nakhoda.client.host;

import java.io.IOException;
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
public record Mount(Path point, String type, Set<String> options) {
    private static final Path TABLE = Path.of("/proc/self/mounts");

    public Mount {
        options = Set.copyOf(options);
    }

    /** The one that a path lies on, whether or not the path is there. */
    public static Optional<Mount> of(Path path) throws IOException {
        return of(path, Files.readAllLines(TABLE));
    }

    /** Of two at the same point the later one hides the other. */
    static Optional<Mount> of(Path path, List<String> table) {
        return table.stream()
                .map(Mount::parse)
                .filter(mount -> path.startsWith(mount.point))
                .reduce((one, next) -> Comparator.comparingInt((Mount mount) -> mount.point.getNameCount())
                                        .compare(next, one)
                                >= 0
                        ? next
                        : one);
    }

    private static Mount parse(String line) {
        String[] fields = line.split(" ");
        return new Mount(
                Path.of(fields[1].replace("\\040", " ").replace("\\011", "\t").replace("\\134", "\\")),
                fields[2],
                Set.of(fields[3].split(",")));
    }
}
