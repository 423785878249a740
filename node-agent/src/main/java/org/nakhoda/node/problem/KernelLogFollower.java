package org.nakhoda.node.problem;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the kernel's log, from the oldest line that it still has, for as long as the process lives. */
final class KernelLogFollower {
    private static final Logger LOG = LoggerFactory.getLogger(KernelLogFollower.class);
    private static final int LONGEST_RECORD = 8192;
    private static final int FAILURES_IN_A_ROW = 100;

    private KernelLogFollower() {}

    /** @param reader told also whether the line is newer than this call */
    static void follow(BiConsumer<KernelRecord, Boolean> reader) {
        Thread thread = new Thread(() -> read(reader), "kernel-log");
        thread.setDaemon(true);
        thread.start();
    }

    private static void read(BiConsumer<KernelRecord, Boolean> reader) {
        // the log's clock is the monotonic one, as is Java's
        Duration begin = Duration.ofNanos(System.nanoTime());
        try (InputStream in = new FileInputStream("/dev/kmsg")) {
            byte[] buffer = new byte[LONGEST_RECORD];
            for (int count = next(in, buffer); count > 0; count = next(in, buffer)) {
                KernelRecord.of(new String(buffer, 0, count, StandardCharsets.UTF_8))
                        .ifPresent(line -> reader.accept(line, line.sinceBoot().compareTo(begin) > 0));
            }
        } catch (IOException e) {
            LOG.info("Failed to read the kernel log, so kernel problems are not reported: {}", e.getMessage());
        }
    }

    /** A read fails once when lines have been overwritten since the last. */
    private static int next(InputStream in, byte[] buffer) throws IOException {
        for (int failures = 1; ; failures++) {
            try {
                return in.read(buffer);
            } catch (IOException e) {
                if (failures == FAILURES_IN_A_ROW) {
                    throw e;
                }
            }
        }
    }
}
