package org.nakhoda.api.retry;

import java.time.Duration;

/** The delays of one retry loop: a {@link Backoff} and the count of failures in a row. Not thread-safe. */
public final class RetryDelays {
    private final Backoff backoff;
    private final int expectedFailures;
    private int failures;

    public RetryDelays(Backoff backoff) {
        this(backoff, 0);
    }

    /** @param expectedFailures how many failures get the base delay before it grows, as while the other side is still starting */
    public RetryDelays(Backoff backoff, int expectedFailures) {
        this.backoff = backoff;
        this.expectedFailures = expectedFailures;
    }

    /** Counts a failure, and returns how long to wait after it. */
    public Duration next() {
        Duration delay = backoff.delay(Math.max(0, failures - expectedFailures));
        if (delay.compareTo(backoff.most()) < 0) {
            failures++;
        }
        return delay;
    }

    public void reset() {
        failures = 0;
    }
}
