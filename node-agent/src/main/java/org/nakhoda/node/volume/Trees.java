package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.nakhoda.client.host.FileTree;
import org.nakhoda.client.host.Mount;

/** Folders with everything in them. */
public final class Trees {
    private Trees() {}

    /** Deletes without ever following a link, and refuses a folder that is mounted or has a mount inside. */
    public static void delete(Path root) throws IOException {
        if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS) && Mount.isAt(root)) {
            throw new IOException(root + " is not deleted, because it is still mounted; unmount it first");
        }
        FileTree.delete(root);
    }

    /** Gives everything below to a group that may read and write it, as {@code fsGroup} asks; new files inherit it. */
    public static void giveToGroup(Path root, long group) throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                change(folder, Modes.SET_GID | 0070);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile()) {
                    change(file, 0060);
                }
                return FileVisitResult.CONTINUE;
            }

            /** Another pod may be at work in the volume. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException && !file.equals(root)) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }

            private void change(Path path, int bits) throws IOException {
                try {
                    Files.setAttribute(path, "unix:gid", (int) group, LinkOption.NOFOLLOW_LINKS);
                    Modes.set(path, Modes.get(path) | bits);
                } catch (NoSuchFileException e) {
                    visitFileFailed(path, e);
                }
            }
        });
    }
}
