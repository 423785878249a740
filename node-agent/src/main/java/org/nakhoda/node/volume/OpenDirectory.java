package org.nakhoda.node.volume;

import com.google.errorprone.annotations.MustBeClosed;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An open directory of a volume that containers may be changing. A path through such a volume can lead anywhere by the time it is used, for
 * any of its parts can be exchanged for a link. So the folder is held open, and reached by its descriptor below {@code /proc}.
 *
 * <p>Java's own {@code SecureDirectoryStream} cannot set the set-gid bit, and Java does not tell a descriptor's number. It is found by a
 * position that the channel is moved to for this purpose.
 */
final class OpenDirectory implements Closeable {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Path POSITIONS = Path.of("/proc/self/fdinfo");
    private static final int NEAR = 3;

    /** The kernel gives the lowest free number, so the next one mostly lies beside the last. */
    private static volatile int lastNumber;

    private final FileChannel channel;
    private final Path path;

    private OpenDirectory(FileChannel channel, Path path) {
        this.channel = channel;
        this.path = path;
    }

    /** @param directory whose path no container can change, such as a volume's root */
    static OpenDirectory of(Path directory) throws IOException {
        // by the dot only a folder is opened: a named pipe would wait for its writer
        FileChannel channel = FileChannel.open(directory.resolve("."), StandardOpenOption.READ);
        try {
            return new OpenDirectory(channel, descriptor(channel));
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Like {@link #of}, for a caller that opens files: opening a device node below this directory fails. A container with {@code MKNOD}
     * can swap one in after any check, and merely opening some devices has effects, such as starting a watchdog.
     *
     * <p>The directory is reached through a {@code nodev} bind mount in the mount namespace of a short-lived process. The descriptor keeps
     * that mount alive, and nothing is left behind if the agent dies. Mounts below the directory are not visible.
     */
    static OpenDirectory withoutDevices(Path directory) throws IOException {
        if (!"root".equals(System.getProperty("user.name"))) {
            return of(directory); // only root can mount, and other users cannot open the node's devices anyway
        }
        String script =
                "mount -n --bind \"$1\" \"$1\" && mount -n -o remount,bind,nodev \"$1\" && cd \"$1\" && echo mounted && read end";
        Process holder = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        script,
                        "sh",
                        directory.toRealPath().toString())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = holder.inputReader()) {
            StringBuilder messages = new StringBuilder();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.equals("mounted")) {
                    return of(Path.of("/proc/" + holder.pid() + "/cwd"));
                }
                messages.append(' ').append(line);
            }
            throw new IOException("cannot mount " + directory + " with nodev:" + messages);
        } finally {
            holder.destroy();
        }
    }

    /**
     * A path that leads to the open file or directory until the channel is closed. Moves the channel's position.
     *
     * @throws IOException if the channel has no position, as with a named pipe
     */
    static Path descriptor(FileChannel channel) throws IOException {
        // Odd, so that it differs from the block boundaries at which other readers stop.
        int mark = ThreadLocalRandom.current().nextInt(1 << 30, Integer.MAX_VALUE) | 1;
        channel.position(mark);
        int last = lastNumber;
        Comparator<Integer> nearestFirst = Comparator.comparingInt(number -> Math.abs(number - last));
        Optional<String> found = IntStream.rangeClosed(last - NEAR, last + NEAR)
                .boxed()
                .sorted(nearestFirst)
                .map(Object::toString)
                .filter(number -> isAt(number, mark))
                .findFirst();
        if (found.isEmpty()) {
            found = names(DESCRIPTORS).stream()
                    .map(name -> Integer.valueOf(name.toString()))
                    .sorted(nearestFirst)
                    .map(Object::toString)
                    .filter(number -> isAt(number, mark))
                    .findFirst();
        }
        String number = found.orElseThrow(() -> new IOException("an open file was not found in " + DESCRIPTORS));
        lastNumber = Integer.parseInt(number);
        return DESCRIPTORS.resolve(number);
    }

    private static boolean isAt(String number, int mark) {
        try {
            return Files.readString(POSITIONS.resolve(number)).startsWith("pos:\t" + mark + "\n");
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    private static List<Path> names(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(Path::getFileName).toList();
        }
    }

    /** It leads to this folder until that is closed. An entry below it may still be a link. */
    Path path() {
        return path;
    }

    /** Streamed, because a directory can have more names than fit into the heap. */
    @MustBeClosed
    DirectoryStream<Path> entries() throws IOException {
        return Files.newDirectoryStream(path);
    }

    /** Of the entry itself, if it is a link. */
    BasicFileAttributes attributes(Path name) throws IOException {
        return Files.readAttributes(path.resolve(name), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }

    /** @throws NoSuchFileException also if the entry is a link, or is exchanged meanwhile */
    OpenDirectory folder(Path name) throws IOException {
        OpenDirectory inner = of(path.resolve(name));
        try {
            // in this order: while it is held, no other file can get its inode
            Object held =
                    Files.readAttributes(inner.path, BasicFileAttributes.class).fileKey();
            if (!held.equals(attributes(name).fileKey())) {
                throw new NoSuchFileException(name.toString(), null, "not a directory of the volume");
            }
            return inner;
        } catch (IOException | RuntimeException e) {
            inner.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
