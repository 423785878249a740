package org.nakhoda.node.volume;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Reads what a container has written into its volume. Links are followed step by step, and only while they stay inside. */
public final class SafeVolumeFileReader {
    private static final int MOST_STEPS = 255;

    private SafeVolumeFileReader() {}

    /**
     * @param path from the volume's root, also if it begins with a slash
     * @return empty if there is no such file
     * @throws VolumeException whose message continues a sentence about the file
     */
    public static Optional<byte[]> read(Path volume, String path, int mostBytes) throws VolumeException {
        Deque<OpenDirectory> entered = new ArrayDeque<>();
        try {
            try {
                entered.push(OpenDirectory.withoutDevices(volume));
                return Optional.of(content(find(entered, Path.of(path)), mostBytes));
            } finally {
                for (OpenDirectory directory : entered) {
                    directory.close();
                }
            }
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | InvalidPathException e) {
            throw new VolumeException("cannot be read: " + e.getMessage(), e);
        }
    }

    /** @return an entry of the folder that was entered last */
    private static Path find(Deque<OpenDirectory> entered, Path path) throws IOException, VolumeException {
        Deque<Path> ahead = new ArrayDeque<>();
        path.forEach(ahead::add);
        for (int steps = 0; !ahead.isEmpty(); steps++) {
            if (steps == MOST_STEPS) {
                throw new VolumeException("has too many levels of symbolic links or directories");
            }
            OpenDirectory directory = entered.element();
            Path name = ahead.pop();
            if (name.toString().equals("..")) {
                if (entered.size() == 1) {
                    throw leadsOut();
                }
                entered.pop().close();
            } else if (!name.toString().equals(".")) {
                BasicFileAttributes seen = directory.attributes(name);
                if (seen.isSymbolicLink()) {
                    follow(Files.readSymbolicLink(directory.path().resolve(name)), ahead);
                } else if (seen.isDirectory()) {
                    entered.push(directory.folder(name));
                } else if (seen.isRegularFile() && ahead.isEmpty()) {
                    return directory.path().resolve(name);
                } else {
                    break;
                }
            }
        }
        throw new VolumeException("is not a regular file");
    }

    private static void follow(Path link, Deque<Path> ahead) throws VolumeException {
        if (link.isAbsolute()) {
            throw leadsOut();
        }
        // parsed anew, for a link's own text may have slashes at its end, with which the kernel follows the last name
        Path target = Path.of(link.toString());
        for (int i = target.getNameCount() - 1; i >= 0; i--) {
            ahead.push(target.getName(i));
        }
    }

    private static VolumeException leadsOut() {
        return new VolumeException("leads out of the volume; a link in it must be relative and stay inside");
    }

    private static byte[] content(Path file, int mostBytes) throws IOException, VolumeException {
        // for writing, too: a named pipe that has taken its place then opens at once, and has no position
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            long size = channel.position(0).size();
            if (size > mostBytes) {
                throw new VolumeException("has more than " + mostBytes + " bytes");
            }
            return Channels.newInputStream(channel).readNBytes((int) size);
        }
    }
}
