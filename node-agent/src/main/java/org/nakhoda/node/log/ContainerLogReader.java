package org.nakhoda.node.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads entries of a log file forwards, and finds the place where the last so many begin. */
public final class ContainerLogReader {
    private static final int BLOCK = 8192;
    private static final int TAIL_WINDOW = 256 * 1024;

    private ContainerLogReader() {}

    /**
     * Where the last lines begin. Entries of one line that are tagged partial count as one.
     *
     * @return a position in the file; 0 if it has no more lines than that
     */
    static long startOfLast(RandomAccessFile file, long lines) throws IOException {
        long end = file.length();
        if (lines <= 0) {
            return end;
        }
        long left = lines;
        long next = end;
        // each entry is found by the line feed before it, from the end to the beginning
        for (long start = startBefore(file, next); ; start = startBefore(file, next)) {
            // the last entry ends a line even if it is partial
            boolean ends = next == end
                    || entryAt(file, start, next).map(line -> !line.partial()).orElse(true);
            if (ends && next > start && left-- == 0) {
                return next;
            }
            if (start == 0) {
                return 0;
            }
            next = start;
        }
    }

    private static java.util.Optional<LogLine> entryAt(RandomAccessFile file, long start, long end) throws IOException {
        int head = (int) Math.min(end - start, 128);
        byte[] bytes = new byte[head];
        file.seek(start);
        file.readFully(bytes);
        return LogLine.parse(bytes);
    }

    /** The beginning of the line that ends right before a position. */
    private static long startBefore(RandomAccessFile file, long position) throws IOException {
        long end = position - 1;
        byte[] block = new byte[BLOCK];
        while (end > 0) {
            int size = (int) Math.min(BLOCK, end);
            file.seek(end - size);
            file.readFully(block, 0, size);
            for (int i = size - 1; i >= 0; i--) {
                if (block[i] == '\n') {
                    return end - size + i + 1;
                }
            }
            end -= size;
        }
        return 0;
    }

    /** The content of the last lines, with their line feeds, cut to the last {@code maxBytes}. Reads only the end of the file. */
    public static byte[] tail(Path path, int lines, int maxBytes) throws IOException {
        byte[] text = new byte[0];
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            long start = Math.max(0, file.length() - TAIL_WINDOW);
            file.seek(start);
            GrowingFileLineReader reader = new GrowingFileLineReader(file);
            if (start > 0) {
                reader.next(); // the rest of an entry that starts before the window
            }
            for (byte[] line = reader.next(); line != null; line = reader.next()) {
                byte[] more = LogLine.parse(line)
                        .map(entry -> LogOutputFormatter.render(entry, false))
                        .orElse(new byte[0]);
                byte[] joined = Arrays.copyOf(text, text.length + more.length);
                System.arraycopy(more, 0, joined, text.length, more.length);
                text = Arrays.copyOfRange(joined, Math.max(0, joined.length - maxBytes), joined.length);
            }
        }
        int left = lines;
        for (int i = text.length - 2; i >= 0; i--) {
            if (text[i] == '\n' && --left == 0) {
                return Arrays.copyOfRange(text, i + 1, text.length);
            }
        }
        return text;
    }
}
