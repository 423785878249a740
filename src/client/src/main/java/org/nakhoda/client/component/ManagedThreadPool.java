package org.nakhoda.client.component;

import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pool of threads from an application server's factory. Such a factory lists each thread, and with it the application's classes, until
 * the thread has run to its end. A pool that is shut down while it grows drops its newest thread without starting it, which would be
 * listed permanently: closing this one lets those run, too.
 */
final class ManagedThreadPool implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagedThreadPool.class);
    private static final int MAX_THREADS = 200;
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(30);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    private final String name;
    private final ThreadFactory server;
    private final Set<Thread> created = ConcurrentHashMap.newKeySet();
    private final ThreadPoolExecutor pool = new ThreadPoolExecutor(
            0, MAX_THREADS, KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS, new SynchronousQueue<>(), this::newThread);

    /** From then on a thread that starts does nothing: the pool has given it up, and refused its task. */
    private volatile boolean over;

    ManagedThreadPool(String name, ThreadFactory server) {
        this.name = name;
        this.server = server;
    }

    private Thread newThread(Runnable worker) {
        created.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        Thread thread = server.newThread(() -> {
            if (!over) {
                worker.run();
            }
        });
        thread.setName(name + "-" + thread.getId());
        created.add(thread);
        return thread;
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /** @return whether it has been closed, and its tasks have ended */
    boolean awaitTermination(Duration timeout) throws InterruptedException {
        return pool.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Interrupts the tasks and waits for them, for a server gives no more classes to an application that has stopped. Idempotent, for one caller at a time. */
    @Override
    public void close() {
        if (pool.isShutdown()) {
            return;
        }
        pool.shutdownNow();
        try {
            boolean ended = awaitTermination(STOP_TIMEOUT);
            over = true;
            for (Thread thread : created) {
                if (thread.getState() == Thread.State.NEW) {
                    LOG.debug("Starting the unused thread {} so that it can exit", thread.getName());
                    thread.start();
                } else if (!ended && thread.isAlive()) {
                    LOG.warn(
                            "Thread {} did not stop, it is at {}",
                            thread.getName(),
                            Arrays.toString(thread.getStackTrace()));
                    continue;
                }
                thread.join(STOP_TIMEOUT.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
