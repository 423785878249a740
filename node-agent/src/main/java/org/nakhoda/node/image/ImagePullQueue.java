package org.nakhoda.node.image;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Runs so many pulls at once, and the others in the order in which they came. A pull that nobody waits for any more goes on, for its
 * pod's successor may want the same image, until another needs its place: then it is interrupted.
 */
final class ImagePullQueue {
    private final Object lock = new Object();
    private final Executor executor;
    private final int most;

    @GuardedBy("lock")
    private final Deque<Task> queued = new ArrayDeque<>();

    @GuardedBy("lock")
    private final Map<Thread, Task> running = new HashMap<>();

    @GuardedBy("lock")
    private int workers;

    interface Task extends Runnable {
        /** Must not wait for anything. */
        boolean abandoned();
    }

    ImagePullQueue(Executor executor, int most) {
        this.executor = executor;
        this.most = most;
    }

    /** @return whether it begins at once */
    boolean add(Task task) {
        synchronized (lock) {
            if (workers == most) {
                queued.add(task);
                makeRoom();
                return false;
            }
            workers++;
        }
        executor.execute(() -> work(task));
        return true;
    }

    /** A task may have been abandoned. */
    void makeRoom() {
        synchronized (lock) {
            running.entrySet().stream()
                    .filter(one -> one.getValue().abandoned())
                    .limit(queued.size())
                    .forEach(one -> one.getKey().interrupt());
        }
    }

    private void work(Task first) {
        Task task = first;
        while (task != null) {
            synchronized (lock) {
                running.put(Thread.currentThread(), task);
            }
            task.run();
            synchronized (lock) {
                running.remove(Thread.currentThread());
                // it was meant for the task that has ended
                Thread.interrupted();
                task = queued.poll();
                workers -= task == null ? 1 : 0;
            }
        }
    }
}
