package org.nakhoda.db.retry;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Exponential backoff for one operation. A loop that sleeps uses the result of {@link #failed}; one that runs on a timer asks {@link
 * #due}. Not thread-safe.
 */
public final class RetryBackoff {
    private final Duration first;
    private final Duration longest;
    private final LongSupplier nanoTime;

    /** Zero unless the last attempt failed. */
    private Duration delay = Duration.ZERO;

    private long failedAt;

    public RetryBackoff(Duration first, Duration longest) {
        this(first, longest, System::nanoTime);
    }

    public RetryBackoff(Duration first, Duration longest, LongSupplier nanoTime) {
        this.first = first;
        this.longest = longest;
        this.nanoTime = nanoTime;
    }

    /** Records a failure, and returns the delay before the next attempt. */
    public Duration failed() {
        Duration doubled = delay.isZero() ? first : delay.multipliedBy(2);
        delay = doubled.compareTo(longest) < 0 ? doubled : longest;
        failedAt = nanoTime.getAsLong();
        return delay;
    }

    public boolean due() {
        return delay.isZero() || nanoTime.getAsLong() - failedAt >= delay.toNanos();
    }

    public void reset() {
        delay = Duration.ZERO;
    }
}
