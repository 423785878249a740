package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;

/** A pod's {@code fsGroup}. Another pod may be at work in the volume, and nothing that it does leads a change out of it. */
public final class GroupOwnership {
    /** Each level takes a descriptor and some of the stack. */
    private static final int DEEPEST = 500;

    private static final int OF_FOLDERS = Modes.SET_GID | 0070;
    private static final int OF_FILES = 0060;
    private static final int EXECUTABLE = 0111;

    private GroupOwnership() {}

    /** Gives everything to a group that may read and write it; new files inherit it. The root comes last, and so tells that all is done. */
    public static void give(Path root, long group) throws IOException {
        try (HeldFolder folder = HeldFolder.withoutDevices(root)) {
            give(folder, group);
        }
    }

    static void give(HeldFolder root, long group) throws IOException {
        give(root, (int) group, 0);
    }

    /** Only the directory itself, which is all there is to do for a new one. */
    static void giveDirectory(Path directory, long group) throws IOException {
        Files.setAttribute(directory, "unix:gid", (int) group);
        Modes.set(directory, Modes.get(directory) | OF_FOLDERS);
    }

    /** Whether the root is as {@link #give} leaves it. */
    public static boolean isGiven(Path root, long group) throws IOException {
        return Files.getAttribute(root, "unix:gid").equals((int) group) && (Modes.get(root) & OF_FOLDERS) == OF_FOLDERS;
    }

    private static void give(HeldFolder folder, int group, int depth) throws IOException {
        if (depth > DEEPEST) {
            throw new IOException("fsGroup is not applied to folders that lie more than " + DEEPEST + " deep");
        }
        try (DirectoryStream<Path> entries = folder.entries()) {
            for (Path entry : entries) {
                try {
                    giveEntry(folder, entry.getFileName(), group, depth);
                } catch (NoSuchFileException gone) {
                    // what comes in its place is the other pod's business
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        giveDirectory(folder.path(), group);
    }

    private static void giveEntry(HeldFolder folder, Path name, int group, int depth) throws IOException {
        BasicFileAttributes seen = folder.attributes(name);
        try {
            if (seen.isDirectory()) {
                try (HeldFolder inner = folder.folder(name)) {
                    give(inner, group, depth + 1);
                }
            } else if (seen.isRegularFile()) {
                giveFile(folder.path().resolve(name), group);
            }
        } catch (FileSystemException e) {
            if (seen.fileKey().equals(folder.attributes(name).fileKey())) {
                throw e;
            }
        }
    }

    /** Set-uid and set-gid go, as by any change of the owner: they must not pass to a file that is put in this one's place. */
    private static void giveFile(Path file, int group) throws IOException {
        Files.setAttribute(file, "unix:gid", group, LinkOption.NOFOLLOW_LINKS);
        int mode = (Integer) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        if ((mode & OF_FILES) == OF_FILES) {
            return;
        }
        // Opened for writing too, because opening a named pipe that has replaced the file would otherwise block.
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            Modes.set(HeldFolder.descriptor(channel), (mode & 0777) | OF_FILES);
        } catch (IOException e) {
            // A program that another pod is running cannot be opened for writing. It keeps its mode.
            if ((mode & EXECUTABLE) == 0) {
                throw e instanceof FileSystemException known
                        ? known
                        : new FileSystemException(file.toString(), null, e.getMessage());
            }
        }
    }
}
