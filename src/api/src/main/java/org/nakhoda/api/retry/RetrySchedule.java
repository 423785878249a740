package org.nakhoda.api.retry;

import java.time.Duration;
import java.util.function.LongSupplier;

/** {@link RetryDelays} for an operation that does not sleep, but is called periodically and asks whether it is {@link #due}. Not thread-safe. */
public final class RetrySchedule {
    private final RetryDelays delays;
    private final LongSupplier nanoTime;

    /** Zero unless the last attempt failed. */
    private Duration delay = Duration.ZERO;

    private long failedAt;

    public RetrySchedule(Backoff backoff) {
        this(backoff, System::nanoTime);
    }

    public RetrySchedule(Backoff backoff, LongSupplier nanoTime) {
        this.delays = new RetryDelays(backoff);
        this.nanoTime = nanoTime;
    }

    /** Records a failure, and returns the delay before the next attempt. */
    public Duration failed() {
        delay = delays.next();
        failedAt = nanoTime.getAsLong();
        return delay;
    }

    public boolean due() {
        return delay.isZero() || nanoTime.getAsLong() - failedAt >= delay.toNanos();
    }

    public void reset() {
        delays.reset();
        delay = Duration.ZERO;
    }
}
