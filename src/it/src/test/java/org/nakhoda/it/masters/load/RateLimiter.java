package org.nakhoda.it.masters.load;

import java.time.Duration;
import java.util.function.IntSupplier;

/** Bounds how often something is done, which may change at any time. What was missed is not made up for. */
final class RateLimiter {
    private final IntSupplier perSecond;
    private long next = System.nanoTime();

    RateLimiter(IntSupplier perSecond) {
        this.perSecond = perSecond;
    }

    void await() throws InterruptedException {
        long now = System.nanoTime();
        if (next > now) {
            Thread.sleep(Duration.ofNanos(next - now).toMillis(), (int) ((next - now) % 1_000_000));
        }
        next = Math.max(next + Duration.ofSeconds(1).toNanos() / perSecond.getAsInt(), now);
    }
}
