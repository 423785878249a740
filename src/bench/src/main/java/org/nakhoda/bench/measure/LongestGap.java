package org.nakhoda.bench.measure;

import java.time.Duration;

/** The longest time between two occurrences. Thread-safe. */
public final class LongestGap {

    private long lastNanos = System.nanoTime();
    private long longestNanos;

    public synchronized void occurred() {
        long now = System.nanoTime();
        longestNanos = Math.max(longestNanos, now - lastNanos);
        lastNanos = now;
    }

    /** Returns the longest gap so far, and begins again. */
    public synchronized Duration restart() {
        Duration longest = Duration.ofNanos(longestNanos);
        lastNanos = System.nanoTime();
        longestNanos = 0;
        return longest;
    }
}
