package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Parts of a volume that are mounted instead of the whole. */
public final class SubPaths {
    private SubPaths() {}

    /**
     * The real path, with all links followed; a folder is made if there is nothing.
     *
     * @throws VolumeException if it lies outside the volume, by name or by links
     */
    public static Path resolve(Path volume, String subPath) throws VolumeException {
        Path relative = Path.of(subPath).normalize();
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
                    try (HeldFolder held = HeldFolder.of(root)) {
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

    /** @param below a path without links, of which only the last part is missing */
    private static void make(HeldFolder folder, Path below) throws IOException {
        boolean last = below.getNameCount() == 1;
        if (last) {
            Files.createDirectory(folder.path().resolve(below));
        }
        try (HeldFolder inner = folder.folder(below.getName(0))) {
            if (last) {
                Modes.set(inner.path(), 0750 | Modes.get(folder.path()) & 0777);
            } else {
                make(inner, below.subpath(1, below.getNameCount()));
            }
        }
    }
}
