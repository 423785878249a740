package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.host.process.HostCommand;

/** Operations on whole directory trees. */
public final class DirectoryTrees {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private DirectoryTrees() {}

    /**
     * Deletes a tree that a pod may have written, and may still write to. It uses {@code rm}, which walks by file descriptor: a directory
     * that is swapped for a symlink is not followed, and the tree may be deeper than the longest path.
     *
     * @throws IOException before anything is deleted, if the directory is mounted or has a mount inside
     */
    public static void delete(Path root) throws IOException {
        if (!Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(root);
            return;
        }
        if (MountInfo.isAt(root)) {
            throw new IOException("cannot delete " + root + " because it is still mounted; unmount it first");
        }
        List<Path> mounts = MountInfo.pointsUnder(root);
        if (!mounts.isEmpty()) {
            throw new IOException(
                    "cannot delete " + root + " because " + mounts.get(0) + " is still mounted; unmount it first");
        }
        // rm prints a line for each file that it cannot delete, so only the end is kept.
        String errors =
                HostCommand.run(TIMEOUT, "", "sh", "-c", "rm -rf -- \"$1\" 2>&1 | tail -c 500", "sh", root.toString());
        if (Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("failed to delete " + root + ": " + errors.strip());
        }
    }
}
