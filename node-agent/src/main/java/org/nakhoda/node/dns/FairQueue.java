package org.nakhoda.node.dns;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Starts clients' asynchronous tasks so that one client cannot delay the others. Each may have only some of the running tasks, clients
 * with waiting tasks take turns, and a full queue drops the oldest task of the client that has most.
 *
 * @param <C> identifies a client
 */
final class FairQueue<C> {
    private final int maxRunning;
    private final int maxRunningPerClient;
    private final int capacity;

    /** In the order of their turns. No queue is empty. */
    private final Map<C, Deque<Task>> queues = new LinkedHashMap<>();

    private final Map<C, Integer> runningByClient = new HashMap<>();
    private int running;
    private int waiting;

    /** @param start is given what to run once when the task has ended, which must be after {@code start} has returned */
    record Task(Consumer<Runnable> start, Runnable dropped) {}

    /** @param capacity how many tasks may wait */
    FairQueue(int maxRunning, int maxRunningPerClient, int capacity) {
        this.maxRunning = maxRunning;
        this.maxRunningPerClient = maxRunningPerClient;
        this.capacity = capacity;
    }

    void add(C client, Task task) {
        queues.computeIfAbsent(client, absent -> new ArrayDeque<>()).add(task);
        waiting++;
        startNext();
        if (waiting > capacity) {
            takeOldest(Collections.max(queues.entrySet(), Comparator.comparingInt(queue -> queue.getValue()
                                    .size()))
                            .getKey())
                    .dropped()
                    .run();
        }
    }

    private void startNext() {
        if (running == maxRunning) {
            return;
        }
        queues.keySet().stream()
                .filter(client -> runningByClient.getOrDefault(client, 0) < maxRunningPerClient)
                .findFirst()
                .ifPresent(client -> {
                    running++;
                    runningByClient.merge(client, 1, Integer::sum);
                    takeOldest(client).start().accept(() -> ended(client));
                });
    }

    /** Also moves the client to the end of the order. */
    private Task takeOldest(C client) {
        Deque<Task> queue = queues.remove(client);
        Task task = queue.remove();
        waiting--;
        if (!queue.isEmpty()) {
            queues.put(client, queue);
        }
        return task;
    }

    private void ended(C client) {
        running--;
        runningByClient.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
        startNext();
    }
}
