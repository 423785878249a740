package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.nakhoda.host.process.HostCommand;

/** Parts of a volume that are mounted instead of the whole. */
public final class SubPaths {
    /** Each level is reached from the volume's root, so the cost grows with the square of the depth. */
    private static final int MAX_DEPTH = 255;

    private SubPaths() {}

    /**
     * The real path, with all links followed; a folder is made if there is nothing.
     *
     * @throws VolumeException if it lies outside the volume, by name or by links
     */
    public static Path resolve(Path volume, String subPath) throws VolumeException {
        if (subPath.indexOf(0) >= 0) {
            throw new VolumeException("subPath must not contain a zero byte");
        }
        Path relative = Path.of(subPath).normalize();
        if (relative.getNameCount() > MAX_DEPTH) {
            throw new VolumeException("subPath must not have more than " + MAX_DEPTH + " levels");
        }
        if (relative.isAbsolute() || relative.startsWith("..")) {
            throw new VolumeException("subPath \"" + subPath + "\" must be relative and without '..'");
        }
        try {
            Path root = volume.toRealPath();
            Path existing = root;
            for (Path part : relative) {
                Path next = existing.resolve(part);
                if (!Files.exists(next)) {
                    // each step is checked before the next is made inside it
                    try (OpenDirectory held = OpenDirectory.of(root)) {
                        make(held, root.relativize(next));
                    }
                }
                existing = next.toRealPath();
                if (!existing.startsWith(root)) {
                    throw new VolumeException("subPath \"" + subPath + "\" leads out of the volume");
                }
            }
            return existing;
        } catch (IOException e) {
            throw new VolumeException("subPath \"" + subPath + "\": " + e, e);
        }
    }

    /**
     * Mounts a part of a volume where no container reaches. A runtime takes a path, and by then a container that runs may have exchanged
     * any piece of it for a link to the node's own files; a mount stays what it was.
     *
     * @param part as {@link #resolve} has found it
     * @param pins a folder of the agent's, until {@link #release}
     * @return the path to give to the runtime
     * @throws VolumeException if the part is no longer where it was found
     */
    public static Path pin(Path volume, Path part, Path pins) throws VolumeException {
        try {
            Path root = volume.toRealPath();
            if (part.equals(root)) {
                return root;
            }
            Files.createDirectories(pins);
            Path pin =
                    Files.isDirectory(part) ? Files.createTempDirectory(pins, "") : Files.createTempFile(pins, "", "");
            // as a slave, so that unmounting it takes nothing from the volume
            HostCommand.run("mount", "--rbind", "--make-rslave", part.toString(), pin.toString());
            Object mounted =
                    Files.readAttributes(pin, BasicFileAttributes.class).fileKey();
            try (OpenDirectory held = OpenDirectory.of(root)) {
                if (!mounted.equals(identity(held, root.relativize(part)))) {
                    throw new IOException("it was replaced while being opened");
                }
            }
            return pin;
        } catch (IOException e) {
            throw new VolumeException("failed to open " + part + " for mounting: " + e, e);
        }
    }

    /** Of the entry itself, reached without following a link. */
    private static Object identity(OpenDirectory directory, Path below) throws IOException {
        if (below.getNameCount() == 1) {
            return directory.attributes(below).fileKey();
        }
        try (OpenDirectory inner = directory.folder(below.getName(0))) {
            return identity(inner, below.subpath(1, below.getNameCount()));
        }
    }

    /** When the container has started, and so has mounts of its own, or will not start. */
    public static void release(Path pins) throws IOException {
        if (Files.exists(pins)) {
            AgentMounts.removeAll(pins);
            DirectoryTrees.delete(pins);
        }
    }

    /** @param below a path without links, of which only the last part is missing */
    private static void make(OpenDirectory directory, Path below) throws IOException {
        boolean last = below.getNameCount() == 1;
        if (last) {
            Files.createDirectory(directory.path().resolve(below));
        }
        try (OpenDirectory inner = directory.folder(below.getName(0))) {
            if (last) {
                FileModes.set(inner.path(), 0750 | FileModes.get(directory.path()));
            } else {
                make(inner, below.subpath(1, below.getNameCount()));
            }
        }
    }
}
