package org.nakhoda.node.dns;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs clients' tasks so that one client cannot delay the others. Each may use only some of the workers, clients with waiting tasks take
 * turns, and a full queue drops the oldest task of the client that has most.
 *
 * @param <C> identifies a client
 */
final class FairExecutor<C> {
    private final Executor threads;
    private final int workers;
    private final int workersPerClient;
    private final int capacity;
    private final Object lock = new Object();

    /** In the order of their turns. No queue is empty. */
    @GuardedBy("lock")
    private final Map<C, Deque<Runnable>> queues = new LinkedHashMap<>();

    @GuardedBy("lock")
    private final Map<C, Integer> runningByClient = new HashMap<>();

    @GuardedBy("lock")
    private int running;

    @GuardedBy("lock")
    private int waiting;

    /**
     * @param threads is given at most {@code workers} tasks at a time, and rejects them only after it was shut down
     * @param capacity how many tasks may wait
     */
    FairExecutor(Executor threads, int workers, int workersPerClient, int capacity) {
        this.threads = threads;
        this.workers = workers;
        this.workersPerClient = workersPerClient;
        this.capacity = capacity;
    }

    /** The task may be dropped without notice. */
    void execute(C client, Runnable task) {
        synchronized (lock) {
            queues.computeIfAbsent(client, absent -> new ArrayDeque<>()).add(task);
            if (++waiting > capacity) {
                takeOldest(Collections.max(queues.entrySet(), Comparator.comparingInt(queue -> queue.getValue()
                                .size()))
                        .getKey());
            }
        }
        startNext();
    }

    private void startNext() {
        try {
            next().ifPresent(threads::execute);
        } catch (RejectedExecutionException shutDown) {
            // nobody waits for the remaining tasks
        }
    }

    private Optional<Runnable> next() {
        synchronized (lock) {
            if (running == workers) {
                return Optional.empty();
            }
            for (C client : queues.keySet()) {
                if (runningByClient.getOrDefault(client, 0) < workersPerClient) {
                    Runnable task = takeOldest(client);
                    running++;
                    runningByClient.merge(client, 1, Integer::sum);
                    return Optional.of(() -> run(client, task));
                }
            }
            return Optional.empty();
        }
    }

    /** Also moves the client to the end of the order. */
    @GuardedBy("lock")
    private Runnable takeOldest(C client) {
        Deque<Runnable> queue = queues.remove(client);
        Runnable task = queue.remove();
        waiting--;
        if (!queue.isEmpty()) {
            queues.put(client, queue);
        }
        return task;
    }

    private void run(C client, Runnable task) {
        try {
            task.run();
        } finally {
            synchronized (lock) {
                running--;
                runningByClient.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
            }
            startNext();
        }
    }
}
