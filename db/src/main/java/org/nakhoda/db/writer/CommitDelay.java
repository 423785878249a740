package org.nakhoda.db.writer;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.IntSupplier;

/**
 * Lets a batch grow while the CPUs have other work. Each commit has a fixed cost in PostgreSQL, and on a saturated machine
 * waiting wastes no time. A lone client and an idle machine never wait. For the writer's thread.
 */
final class CommitDelay {

    private static final Path LOAD = Path.of("/proc/loadavg");
    private static final int CPUS = Runtime.getRuntime().availableProcessors();
    private static final Duration STEP = Duration.ofMillis(2);
    private static final int MOST_STEPS = 5;
    private static final int FULL_BATCH = 16;

    /** From this average batch size on, clients write at the same time. */
    private static final double CONCURRENT = 1.5;

    private static final double SMOOTHING = 0.1;

    private final IntSupplier runnableThreads;
    private double averageBatch = 1;

    CommitDelay() {
        this(CommitDelay::runnableOnMachine);
    }

    /** @param runnableThreads includes the caller */
    CommitDelay(IntSupplier runnableThreads) {
        this.runnableThreads = runnableThreads;
    }

    /** @param waiting how many writes the next batch would have */
    void await(IntSupplier waiting) throws InterruptedException {
        for (int step = 0;
                step < MOST_STEPS
                        && averageBatch >= CONCURRENT
                        && waiting.getAsInt() < FULL_BATCH
                        && runnableThreads.getAsInt() > CPUS;
                step++) {
            Thread.sleep(STEP.toMillis());
        }
        averageBatch += SMOOTHING * (Math.min(FULL_BATCH, waiting.getAsInt()) - averageBatch);
    }

    /** The fourth field reads "runnable/all". Zero where there is no such file. */
    private static int runnableOnMachine() {
        try (InputStream in = new FileInputStream(LOAD.toFile())) {
            String load = new String(in.readNBytes(64), StandardCharsets.US_ASCII);
            int slash = load.indexOf('/');
            return slash < 0 ? 0 : Integer.parseInt(load, load.lastIndexOf(' ', slash) + 1, slash, 10);
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }
}
