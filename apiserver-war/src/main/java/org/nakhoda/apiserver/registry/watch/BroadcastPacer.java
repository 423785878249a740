package org.nakhoda.apiserver.registry.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the watches that every node holds a few at a time. A change would otherwise cost one write to each node's socket at once, and keep
 * the event loops from all requests meanwhile. While a watch waits for its turn, later changes join its next write.
 */
final class BroadcastPacer implements Executor {
    private static final Duration TICK = Duration.ofMillis(10);

    /** Clusters up to this size notice no delay. */
    private static final int LEAST_PER_TICK = 25;

    /** Under constant changes, a watch has its turn after about this many ticks. */
    private static final int TICKS_PER_ROUND = 80;

    private final ScheduledExecutorService timer;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    @GuardedBy("lock")
    private boolean ticking;

    @GuardedBy("lock")
    private int perTick = LEAST_PER_TICK;

    @GuardedBy("lock")
    private int leftInTick = LEAST_PER_TICK;

    BroadcastPacer(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    /** @param signal does not block */
    @Override
    public void execute(Runnable signal) {
        boolean now;
        boolean firstTick;
        synchronized (lock) {
            now = leftInTick > 0 && waiting.isEmpty();
            if (now) {
                leftInTick--;
            } else {
                waiting.add(signal);
            }
            firstTick = !ticking;
            ticking = true;
        }
        if (firstTick) {
            scheduleTick();
        }
        if (now) {
            signal.run();
        }
    }

    private void tick() {
        List<Runnable> due = new ArrayList<>();
        synchronized (lock) {
            // the rate does not fall as the queue shrinks, or the end of a round would take longest
            perTick = waiting.isEmpty() ? LEAST_PER_TICK : Math.max(perTick, waiting.size() / TICKS_PER_ROUND);
            while (due.size() < perTick && !waiting.isEmpty()) {
                due.add(waiting.remove());
            }
            leftInTick = perTick - due.size();
            ticking = !due.isEmpty();
        }
        if (!due.isEmpty()) {
            scheduleTick();
            due.forEach(Runnable::run);
        }
    }

    private void scheduleTick() {
        try {
            var unused = timer.schedule(this::tick, TICK.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopping) {
            // the watches end with their connections
        }
    }
}
