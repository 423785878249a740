package org.nakhoda.node;

import java.time.Duration;

/**
 * Triggers a full garbage collection when the heap holds much more than was live after the last one. Java 25's serial collector does not do
 * so before the heap has reached its limit, and all of it is resident by then. The agent stands still meanwhile: up to half a second on a
 * busy machine.
 */
final class HeapTrimmer implements Runnable {
    static final Duration EVERY = Duration.ofSeconds(5);

    /** The young generation, and some megabytes for what has died in the old one. */
    private static final long SLACK = 12L << 20;

    private long alive;

    @Override
    public void run() {
        if (used() > alive + Math.max(SLACK, alive / 3)) {
            System.gc();
            alive = used();
        }
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
