package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.FileVisitor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The space and inodes that files take. */
record DiskUsage(long bytes, long inodes) {
    private static final Logger LOG = LoggerFactory.getLogger(DiskUsage.class);

    static final DiskUsage NONE = new DiskUsage(0, 0);

    DiskUsage and(DiskUsage other) {
        return new DiskUsage(bytes + other.bytes, inodes + other.inodes);
    }

    /** The files in a folder, as far as they are there; not those in folders below. */
    static DiskUsage in(Path directory) {
        return measure(directory, 1);
    }

    /** A directory that only the agent writes to, with everything below it. For what pods write, see {@link #allocated}. */
    static DiskUsage under(Path directory) {
        return measure(directory, Integer.MAX_VALUE);
    }

    /**
     * The disk blocks and inodes of files and trees that pods write to, by root; one that does not exist is left out. It uses {@code find},
     * because Java cannot see blocks, and its walk can be led out of a tree by a symlink and stops at the longest path. A tree that takes
     * too long is reported with what was counted until then.
     */
    static Map<Path, DiskUsage> allocated(List<Path> roots) {
        Map<Path, DiskUsage> uses = new HashMap<>();
        if (roots.isEmpty()) {
            return uses;
        }
        List<String> command = new ArrayList<>(List.of("timeout", "30", "find"));
        roots.forEach(root -> command.add(root.toAbsolutePath().toString()));
        command.addAll(List.of("-xdev", "-printf", "%y %b %n %H\\n"));
        try {
            Process find = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (BufferedReader lines = find.inputReader()) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    String[] fields = line.split(" ", 4);
                    if (fields.length == 4) {
                        // Each hard link of a file carries an equal share of its blocks.
                        long links = fields[0].equals("d") ? 1 : Math.max(1, Long.parseLong(fields[2]));
                        uses.merge(
                                Path.of(fields[3]),
                                new DiskUsage(Long.parseLong(fields[1]) * 512 / links, 1),
                                DiskUsage::and);
                    }
                }
            } finally {
                find.destroy();
            }
        } catch (IOException e) {
            LOG.warn("Failed to measure disk usage of {}: {}", roots.get(0), e.getMessage());
        }
        return uses;
    }

    static DiskUsage allocated(Path root) {
        return allocated(List.of(root)).getOrDefault(root.toAbsolutePath(), NONE);
    }

    /** The hosts file and termination messages of each pod, by uid. Containers can write to them without a volume. */
    static Map<String, DiskUsage> ofPodFiles(PodDirectoryLayout files, Collection<Pod> pods) {
        Map<Path, String> owners = new HashMap<>();
        for (Pod pod : pods) {
            String uid = pod.getMetadata().getUid();
            owners.put(files.etcHosts(uid).toAbsolutePath(), uid);
            owners.put(files.terminationMessages(uid).toAbsolutePath(), uid);
        }
        Map<Path, DiskUsage> uses = allocated(List.copyOf(owners.keySet()));
        Map<String, DiskUsage> byPod = new HashMap<>();
        owners.forEach((path, uid) -> byPod.merge(uid, uses.getOrDefault(path, NONE), DiskUsage::and));
        return byPod;
    }

    private static DiskUsage measure(Path directory, int depth) {
        Sum sum = new Sum();
        try {
            Files.walkFileTree(directory, Set.of(), depth, sum);
        } catch (IOException e) {
            return NONE;
        }
        return sum.use;
    }

    /** A {@link FileVisitor} to which files that vanish are nothing. */
    private static final class Sum extends SimpleFileVisitor<Path> {
        private DiskUsage use = NONE;

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return visitFile(directory, attributes);
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            use = use.and(new DiskUsage(attributes.size(), 1));
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException gone) {
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, IOException gone) {
            return FileVisitResult.CONTINUE;
        }
    }
}
