package org.nakhoda.apiserver.background;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a pass in the background whenever it is woken. A whole pass begins after every wake; passes never overlap, and all wakes
 * that come during one are one more. It holds no thread in between. A pass that fails is logged, and the next wake tries again.
 *
 * <pre>
 *           wake              begins               wake
 *   IDLE --------> QUEUED -----------> RUNNING ----------> WOKEN        any --close--> CLOSED
 *    ^               ^                    |                  |
 *    +---------------|------- ends -------+                  |
 *                    +---------------- ends -----------------+
 * </pre>
 */
public final class BackgroundLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundLoop.class);

    private enum State {
        IDLE,
        QUEUED,
        RUNNING,
        WOKEN,
        CLOSED
    }

    private final String work;
    private final Executor executor;
    private final Runnable pass;
    private final Object stateLock = new Object();

    @GuardedBy("stateLock")
    private State state = State.IDLE;

    @GuardedBy("stateLock")
    private ScheduledFuture<?> ticks;

    /**
     * @param work what a pass does, for the log: "deleting expired tokens"
     * @param executor for tasks that may wait
     */
    public BackgroundLoop(String work, Executor executor, Runnable pass) {
        this.work = work;
        this.executor = executor;
        this.pass = pass;
    }

    /** Only hands over, so that threads of the store and of timers may call it. */
    public void wake() {
        synchronized (stateLock) {
            if (state == State.RUNNING) {
                state = State.WOKEN;
            }
            if (state != State.IDLE) {
                return;
            }
            state = State.QUEUED;
        }
        handOver();
    }

    /** Has it woken after every period from now on. Changes nothing while it ticks already. */
    public void tick(ScheduledExecutorService timer, Duration period) {
        synchronized (stateLock) {
            if (ticks == null && state != State.CLOSED) {
                ticks = timer.scheduleWithFixedDelay(
                        this::wake, period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }

    /** Undoes {@link #tick}. It can still be woken, and tick again. */
    public void stopTicking() {
        synchronized (stateLock) {
            if (ticks != null) {
                ticks.cancel(false);
                ticks = null;
            }
        }
    }

    private void handOver() {
        try {
            executor.execute(this::run);
        } catch (RejectedExecutionException e) {
            move(State.QUEUED, State.IDLE);
            LOG.debug("Skipping the background task '{}': the server is stopping", work);
        }
    }

    private void run() {
        if (!move(State.QUEUED, State.RUNNING)) {
            return;
        }
        try {
            pass.run();
        } catch (RuntimeException e) {
            if (closed()) {
                LOG.debug("Background task '{}' failed while the server is stopping", work, e);
            } else {
                LOG.warn("Background task '{}' failed, retrying at its next scheduled run", work, e);
            }
        } finally {
            if (!move(State.RUNNING, State.IDLE) && move(State.WOKEN, State.QUEUED)) {
                handOver();
            }
        }
    }

    private boolean move(State from, State to) {
        synchronized (stateLock) {
            if (state != from) {
                return false;
            }
            state = to;
            return true;
        }
    }

    public boolean closed() {
        synchronized (stateLock) {
            return state == State.CLOSED;
        }
    }

    /** No pass begins any more; one that is under way is not waited for. Idempotent. */
    @Override
    public void close() {
        synchronized (stateLock) {
            state = State.CLOSED;
        }
        stopTicking();
    }
}
