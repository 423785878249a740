package org.nakhoda.client.reconcile;

import java.time.Duration;

/**
 * How long a key waits for further changes before it is reconciled. A quiet source causes no delay. A busy one causes up to a second, in which
 * the changes of a workload's pods merge into one write. Thread-safe.
 */
final class BatchingDelay {
    private static final Duration LONGEST = Duration.ofSeconds(1);
    private static final double QUIET_CHANGES_PER_SECOND = 50;
    private static final double BUSY_CHANGES_PER_SECOND = 150;

    /** The changes so far, each of which counts less by a factor of e for each second since. */
    private double rate;

    private long lastNanos;

    /** Counts one change. */
    synchronized Duration next(long nanos) {
        rate = (rate == 0 ? 0 : rate * Math.exp((lastNanos - nanos) / 1e9)) + 1;
        lastNanos = nanos;
        double load = (rate - QUIET_CHANGES_PER_SECOND) / (BUSY_CHANGES_PER_SECOND - QUIET_CHANGES_PER_SECOND);
        return Duration.ofNanos((long) (LONGEST.toNanos() * Math.max(0, Math.min(1, load))));
    }
}
