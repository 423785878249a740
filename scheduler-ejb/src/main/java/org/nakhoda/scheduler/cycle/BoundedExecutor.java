package org.nakhoda.scheduler.cycle;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks side by side, but only so many at a time; the others wait in their order. */
public final class BoundedExecutor implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(BoundedExecutor.class);

    /** What waits holds its decision, and that a snapshot. */
    private static final int BACKLOG = 256;

    private final Executor threads;
    private final int width;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    @GuardedBy("lock")
    private int running;

    @GuardedBy("lock")
    private boolean closed;

    public BoundedExecutor(Executor threads, int width) {
        this.threads = threads;
        this.width = width;
    }

    /** Never waits. */
    @Override
    public void execute(Runnable task) {
        synchronized (lock) {
            if (closed) {
                return;
            }
            waiting.add(task);
            if (running == width) {
                return;
            }
            running++;
        }
        try {
            threads.execute(this::work);
        } catch (RejectedExecutionException e) {
            synchronized (lock) {
                running--;
            }
            throw e;
        }
    }

    /** For who makes the tasks, to be no faster than they are done. */
    public void awaitRoom() throws InterruptedException {
        synchronized (lock) {
            while (waiting.size() >= BACKLOG) {
                lock.wait();
            }
        }
    }

    /** Drops what waits and what is still to come, and gives what runs so long to end. */
    public void close(Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        synchronized (lock) {
            closed = true;
            waiting.clear();
            while (running > 0 && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(lock, end - System.nanoTime());
            }
        }
    }

    private void work() {
        for (Runnable task = next(); task != null; task = next()) {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.warn("A scheduler task failed", e);
            }
        }
    }

    private Runnable next() {
        synchronized (lock) {
            Runnable task = waiting.poll();
            if (task == null) {
                running--;
                lock.notifyAll();
            } else if (waiting.size() == BACKLOG / 2) {
                lock.notifyAll();
            }
            return task;
        }
    }
}
