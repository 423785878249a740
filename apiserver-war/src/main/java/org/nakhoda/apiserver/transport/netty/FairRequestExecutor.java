package org.nakhoda.apiserver.transport.netty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks that may block, a limited number at a time. Connections take turns, and none has all places: who sends a thousand requests at
 * once waits for himself alone. Any thread may call.
 */
final class FairRequestExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(FairRequestExecutor.class);

    private final Executor threads;
    private final int placesOfALine;
    private final Object lock = new Object();

    /** The lines that have a task and may begin it. */
    @GuardedBy("lock")
    private final Set<Line> turns = new LinkedHashSet<>();

    /** The shared lines that have a task, waiting or running. */
    @GuardedBy("lock")
    private final Map<String, Line> shared = new HashMap<>();

    @GuardedBy("lock")
    private int free;

    /** @param threads has a thread whenever it is asked for one */
    FairRequestExecutor(Executor threads, int places, int placesOfALine) {
        this.threads = threads;
        this.free = places;
        this.placesOfALine = placesOfALine;
    }

    /** Adds a task to the line that all tasks with this key share, so that opening more connections gains no places. */
    Task addShared(String key, Consumer<Task> work) {
        Task task;
        Task next;
        synchronized (lock) {
            Line line = shared.computeIfAbsent(key, Line::new);
            task = new Task(line, work);
            line.waiting.add(task);
            next = nextLocked(line);
        }
        begin(next);
        return task;
    }

    int sharedLines() {
        synchronized (lock) {
            return shared.size();
        }
    }

    @GuardedBy("lock")
    private void forgetIfIdleLocked(Line line) {
        if (line.running == 0 && line.waiting.isEmpty()) {
            shared.remove(line.key, line);
        }
    }

    /** The tasks of one connection, or of one key. */
    final class Line {
        private final String key;
        private final Deque<Task> waiting = new ArrayDeque<>(2);
        private int running;

        Line() {
            this("");
        }

        private Line(String key) {
            this.key = key;
        }

        Task add(Consumer<Task> work) {
            Task task = new Task(this, work);
            Task next;
            synchronized (lock) {
                waiting.add(task);
                next = nextLocked(this);
            }
            begin(next);
            return task;
        }
    }

    /** Waits, runs in a place, and may go on without one. */
    final class Task {
        private final Line line;
        private final Consumer<Task> work;

        /** Touched by the task's own thread alone. */
        private boolean placed = true;

        private Task(Line line, Consumer<Task> work) {
            this.line = line;
            this.work = work;
        }

        /** @return whether it was still waiting, and will never run */
        boolean cancel() {
            synchronized (lock) {
                boolean waited = line.waiting.remove(this);
                if (line.waiting.isEmpty()) {
                    turns.remove(line);
                }
                forgetIfIdleLocked(line);
                return waited;
            }
        }

        /** Called by a task that is about to wait for its client: its place goes to the next one. */
        void stepAside() {
            begin(leave());
        }

        private Task leave() {
            if (!placed) {
                return null;
            }
            placed = false;
            synchronized (lock) {
                free++;
                line.running--;
                forgetIfIdleLocked(line);
                return nextLocked(line);
            }
        }
    }

    /** The task whose turn it is after a line has changed, given its place; null if there is none, or no place. */
    @GuardedBy("lock")
    private Task nextLocked(Line changed) {
        queueLocked(changed);
        if (free == 0 || turns.isEmpty()) {
            return null;
        }
        Line line = turns.iterator().next();
        turns.remove(line);
        free--;
        line.running++;
        Task task = line.waiting.poll();
        queueLocked(line);
        return task;
    }

    @GuardedBy("lock")
    private void queueLocked(Line line) {
        if (!line.waiting.isEmpty() && line.running < placesOfALine) {
            turns.add(line);
        }
    }

    private void begin(Task first) {
        if (first != null) {
            threads.execute(() -> work(first));
        }
    }

    private static void work(Task first) {
        for (Task task = first; task != null; task = task.leave()) {
            try {
                task.work.accept(task);
            } catch (RuntimeException | Error e) {
                LOG.error("Request worker task failed", e);
            }
        }
    }
}
