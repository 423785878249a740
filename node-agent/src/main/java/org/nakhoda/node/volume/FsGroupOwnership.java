package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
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
import java.util.Objects;
import java.util.Optional;

/** Applies a pod's {@code fsGroup} to a volume. Another pod may be at work in the volume, and nothing that it does leads a change out of it. */
public final class FsGroupOwnership {
    /** The reason of the Event that carries the warning of {@link #give}. */
    public static final String EVENT_REASON = "VolumePermissionChangeFailed";

    /** Each level takes a descriptor and some of the stack. */
    private static final int DEEPEST = 500;

    private static final int OF_DIRECTORIES = FileModes.SET_GID | 0070;
    private static final int OF_FILES = 0060;
    private static final int EXECUTABLE = 0111;

    private final int group;
    private long failures;
    private String firstFailure = "";

    private FsGroupOwnership(long group) {
        this.group = (int) group;
    }

    /**
     * Gives everything to a group that may read and write it; new files inherit it. The root comes last, and so tells that all is done.
     * Like the kubelet, this skips what it cannot change, such as the files of an NFS export with {@code root_squash}.
     *
     * @return a warning for the pod's owner, if something was skipped
     */
    public static Optional<String> give(Path root, long group) {
        try (OpenDirectory folder = OpenDirectory.withoutDevices(root)) {
            return give(folder, group);
        } catch (IOException e) {
            return Optional.of("fsGroup " + group + " was not applied: " + e.getMessage());
        }
    }

    static Optional<String> give(OpenDirectory root, long group) {
        FsGroupOwnership walk = new FsGroupOwnership(group);
        walk.giveTree(root, Path.of("."));
        return walk.failures == 0
                ? Optional.empty()
                : Optional.of("fsGroup " + group + " was not applied to " + walk.failures
                        + " of the volume's files and directories. The first is " + walk.firstFailure);
    }

    /** Only the directory itself, which is all there is to do for a new one. */
    static void giveDirectory(Path directory, long group) throws IOException {
        Files.setAttribute(directory, "unix:gid", (int) group);
        FileModes.set(directory, FileModes.get(directory) | OF_DIRECTORIES);
    }

    /** Whether {@code fsGroupChangePolicy} lets the volume stay as it is. */
    public static boolean isSkippedByPolicy(Pod pod, Path root, long group) throws IOException {
        PodSecurityContext context = pod.getSpec().getSecurityContext();
        return context != null && "OnRootMismatch".equals(context.getFsGroupChangePolicy()) && isGiven(root, group);
    }

    /** Whether the root is as {@link #give} leaves it. */
    public static boolean isGiven(Path root, long group) throws IOException {
        return Files.getAttribute(root, "unix:gid").equals((int) group)
                && (FileModes.get(root) & OF_DIRECTORIES) == OF_DIRECTORIES;
    }

    /** @param relative the directory's path in the volume, for messages */
    private void giveTree(OpenDirectory folder, Path relative) {
        if (relative.getNameCount() > DEEPEST + 1) {
            skipped(relative, new IOException("it is more than " + DEEPEST + " levels deep"));
            return;
        }
        try (DirectoryStream<Path> entries = folder.entries()) {
            for (Path entry : entries) {
                giveEntry(folder, relative.resolve(entry.getFileName()));
            }
        } catch (DirectoryIteratorException e) {
            skipped(relative, e.getCause());
        } catch (IOException e) {
            skipped(relative, e);
        }
        try {
            giveDirectory(folder.path(), group);
        } catch (IOException e) {
            skipped(relative, e);
        }
    }

    private void giveEntry(OpenDirectory folder, Path relative) {
        Path name = relative.getFileName();
        try {
            BasicFileAttributes seen = folder.attributes(name);
            if (seen.isDirectory()) {
                try (OpenDirectory inner = folder.folder(name)) {
                    giveTree(inner, relative);
                }
            } else if (seen.isRegularFile()) {
                giveFile(folder.path().resolve(name), group);
            }
        } catch (NoSuchFileException gone) {
            // Another pod has removed or replaced it.
        } catch (IOException e) {
            skipped(relative, e);
        }
    }

    private void skipped(Path relative, IOException cause) {
        if (failures++ == 0) {
            // The message of a FileSystemException has the path below /proc.
            String reason = cause instanceof FileSystemException known
                    ? Objects.requireNonNullElse(known.getReason(), "Permission denied")
                    : cause.getMessage();
            firstFailure = relative + ": " + reason;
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
            FileModes.set(OpenDirectory.descriptor(channel), (mode & 0777) | OF_FILES);
        } catch (IOException e) {
            // A program that another pod is running cannot be opened for writing. It keeps its mode.
            if ((mode & EXECUTABLE) == 0) {
                throw e;
            }
        }
    }
}
