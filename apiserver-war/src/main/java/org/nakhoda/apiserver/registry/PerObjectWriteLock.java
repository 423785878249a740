package org.nakhoda.apiserver.registry;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.nakhoda.api.meta.ResourceKey;

/**
 * Serializes the writers of an object once they have conflicted. Otherwise all of them work on each state and one wins: the work grows with
 * the square of their number, and some never win. A turn promises nothing; the store still compares.
 */
final class PerObjectWriteLock {
    /** Then a writer goes on out of turn: the one before may be waiting for it, through a webhook. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final Map<ResourceKey, Line> lines = new ConcurrentHashMap<>();

    private record Line(Semaphore head, int writers) {}

    boolean areTakenAt(ResourceKey key) {
        return lines.containsKey(key);
    }

    <T> T take(ResourceKey key, Supplier<T> write) {
        Semaphore head = lines.compute(
                        key,
                        (same, line) -> line == null
                                ? new Line(new Semaphore(1, true), 1)
                                : new Line(line.head(), line.writers() + 1))
                .head();
        boolean first = await(head);
        try {
            return write.get();
        } finally {
            if (first) {
                head.release();
            }
            lines.compute(key, (same, line) -> line.writers() == 1 ? null : new Line(head, line.writers() - 1));
        }
    }

    private static boolean await(Semaphore head) {
        try {
            return head.tryAcquire(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
