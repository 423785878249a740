package org.nakhoda.node.budget;

import java.util.concurrent.Semaphore;

/**
 * Bytes shared by the pods' loops, which run concurrently. A loop that finds the budget used up fails and retries instead of waiting,
 * because it would keep its data while it waits. Small amounts are free, so ordinary pods never depend on what large ones do.
 */
public final class PodWorkerHeapBudget {
    private static final int FREE_BYTES = 256 * 1024;

    private final Semaphore bytes;

    public PodWorkerHeapBudget(int bytes) {
        this.bytes = new Semaphore(bytes);
    }

    public Lease lease() {
        return new Lease();
    }

    /** One task's part of the budget. Not thread-safe. */
    public final class Lease implements AutoCloseable {
        private int held;

        private Lease() {}

        /** @return whether the task may hold this many bytes in total */
        public boolean growTo(long total) {
            long more = total - FREE_BYTES - held;
            if (more <= 0) {
                return true;
            }
            if (more > Integer.MAX_VALUE || !bytes.tryAcquire((int) more)) {
                return false;
            }
            held += (int) more;
            return true;
        }

        @Override
        public void close() {
            bytes.release(held);
            held = 0;
        }
    }
}
