package org.nakhoda.apiserver.registry.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the watches that every node holds a few at a time. A change would otherwise cost one write to each node's socket at once, and keep
 * the event loops from all requests meanwhile. While a watch waits for its turn, later changes join its next write.
 */
final class BroadcastPacer {
    private static final Duration TICK = Duration.ofMillis(10);

    /** 1,000 nodes a second for each CPU, counting from two to eight CPUs. */
    private static final int NODES_PER_TICK =
            10 * Math.min(8, Math.max(2, Runtime.getRuntime().availableProcessors()));

    private final ScheduledExecutorService timer;
    private final Object lock = new Object();

    /** By node, in the order of their turns. All watches of a node have their turn together, and so share a write. */
    @GuardedBy("lock")
    private final Map<String, List<Runnable>> waiting = new LinkedHashMap<>();

    @GuardedBy("lock")
    private boolean ticking;

    @GuardedBy("lock")
    private int leftInTick = NODES_PER_TICK;

    BroadcastPacer(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    /** Runs signals, which do not block, in the node's turn. */
    Executor forNode(String node) {
        return signal -> execute(node, signal);
    }

    private void execute(String node, Runnable signal) {
        boolean now;
        boolean firstTick;
        synchronized (lock) {
            now = leftInTick > 0 && waiting.isEmpty();
            if (now) {
                leftInTick--;
            } else {
                waiting.computeIfAbsent(node, name -> new ArrayList<>(2)).add(signal);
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
            Iterator<List<Runnable>> nodes = waiting.values().iterator();
            for (leftInTick = NODES_PER_TICK; leftInTick > 0 && nodes.hasNext(); leftInTick--) {
                due.addAll(nodes.next());
                nodes.remove();
            }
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
