package org.nakhoda.host.datadir;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Whole folders. */
public final class DirectoryTreeOperations {
    private DirectoryTreeOperations() {}

    /** Makes a folder, and those above it that are missing, so that every user may pass through, whatever the umask says. */
    public static void createPassable(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null) {
            createPassable(parent);
        }
        Files.createDirectories(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Like {@link #delete}, but if the path itself is a link, the directory behind it is emptied and both stay. */
    public static void deleteThroughLink(Path tree) throws IOException {
        if (Files.isSymbolicLink(tree) && Files.isDirectory(tree)) {
            delete(tree.toRealPath(), true);
        } else {
            delete(tree);
        }
    }

    /**
     * Deletes a folder with everything in it, if it is there. Links are deleted, not followed. A mount point is only emptied.
     *
     * @throws IOException before anything is deleted, if something is mounted inside: that would be somebody else's data
     */
    public static void delete(Path tree) throws IOException {
        delete(tree, false);
    }

    private static void delete(Path tree, boolean onlyEmpty) throws IOException {
        if (!Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            Path real = tree.toRealPath();
            for (Path point : MountInfo.pointsUnder(real)) {
                if (!point.equals(real)) {
                    throw new IOException(
                            "cannot delete " + tree + " because " + point + " is still mounted; unmount it first");
                }
            }
        }
        Files.walkFileTree(tree, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, IOException failure) throws IOException {
                if (!directory.equals(tree) || !(onlyEmpty || MountInfo.isAt(tree))) {
                    Files.deleteIfExists(directory);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
