package org.nakhoda.node.log;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;

/**
 * Reads a growing file line by line: a line that has not ended yet is not given out until it has. Runtimes split long lines into entries
 * of 16 KiB; if one is configured not to, a line is truncated at {@link #MAX_LINE} bytes.
 */
final class GrowingFileLineReader {
    static final int MAX_LINE = 4 << 20;

    private final RandomAccessFile file;
    private final byte[] buffer = new byte[32 * 1024];
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private int from;
    private int to;

    GrowingFileLineReader(RandomAccessFile file) {
        this.file = file;
    }

    /** The beginning of a line whose writer is gone; empty if the file ends with a whole one. */
    byte[] rest() {
        return pending.toByteArray();
    }

    /** @return without the line feed; null if there is no whole line now */
    byte[] next() throws IOException {
        while (true) {
            for (int i = from; i < to; i++) {
                if (buffer[i] == '\n') {
                    keep(i);
                    from = i + 1;
                    byte[] line = pending.toByteArray();
                    pending.reset();
                    return line;
                }
            }
            keep(to);
            from = 0;
            to = 0;
            int count = file.read(buffer);
            if (count <= 0) {
                return null;
            }
            to = count;
        }
    }

    private void keep(int end) {
        pending.write(buffer, from, Math.min(end - from, MAX_LINE - pending.size()));
    }
}
