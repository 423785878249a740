package org.nakhoda.apiserver.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.nakhoda.apiserver.background.BackgroundLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tasks that only the leading master runs. They start in order when it becomes the leader, and stop in reverse order.
 *
 * <pre>
 *                 leads                 all begun
 *   following ------------> beginning ------------> working
 *       ^  ^                 |     ^                   |
 *       |  +--does not lead--+     +--again, if one    |
 *       |                             failed           |
 *       +------- does not lead, or in another epoch ---+
 * </pre>
 *
 * <p>Leadership is looked at several times a second. Between its loss and that look, writes fail: the store refuses them. An
 * epoch that was lost and won again between two looks is another one, and everything is begun anew.
 */
final class LeaderTasks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderTasks.class);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final Supplier<Optional<Long>> epoch;
    private final List<LeaderTask> duties;
    private final BackgroundLoop loop;
    private final Object lifeLock = new Object();

    @GuardedBy("lifeLock")
    private final Deque<LeaderTask> begun = new ArrayDeque<>();

    @GuardedBy("lifeLock")
    private long tryNanos;

    @GuardedBy("lifeLock")
    private Duration pause = FIRST_PAUSE;

    private volatile Optional<Long> working = Optional.empty();

    /**
     * @param epoch in which this master leads; empty while it does not
     * @param executor for tasks that may wait
     */
    LeaderTasks(Supplier<Optional<Long>> epoch, List<LeaderTask> duties, Executor executor) {
        this.epoch = epoch;
        this.duties = List.copyOf(duties);
        this.loop = new BackgroundLoop("leader task startup", executor, this::look);
    }

    /**
     * Begins all duties if this master leads, and follows its leadership from then on. Can be called again.
     *
     * @throws RuntimeException if one failed; it is not begun again before this is called again
     */
    void start(ScheduledExecutorService timer) {
        synchronized (lifeLock) {
            followLocked();
        }
        loop.tick(timer, LOOK);
    }

    /** Whether all of them are done, in an epoch that still lasts. */
    boolean working() {
        Optional<Long> known = working;
        return known.isPresent() && known.equals(epoch.get());
    }

    private void look() {
        synchronized (lifeLock) {
            if (!begun.isEmpty() || tryNanos == 0 || System.nanoTime() - tryNanos >= 0) {
                followLocked();
            }
        }
    }

    @GuardedBy("lifeLock")
    private void followLocked() {
        Optional<Long> now = epoch.get();
        if (loop.closed() || now.equals(working)) {
            return;
        }
        endLocked();
        if (now.isEmpty()) {
            return;
        }
        try {
            for (LeaderTask duty : duties) {
                begun.push(duty);
                duty.begin();
            }
        } catch (RuntimeException e) {
            endLocked();
            if (now.equals(epoch.get())) {
                tryNanos = System.nanoTime() + pause.toNanos();
                pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
                throw e;
            }
            LOG.info("Lost leadership before the leader tasks had started: {}", e.toString());
            return;
        }
        pause = FIRST_PAUSE;
        working = now;
        LOG.info("Started the leader tasks in epoch {}", now.get());
    }

    @GuardedBy("lifeLock")
    private void endLocked() {
        if (working.isPresent()) {
            LOG.info("Leadership was lost or has changed, stopping the leader tasks of epoch {}", working.get());
        }
        working = Optional.empty();
        tryNanos = 0;
        while (!begun.isEmpty()) {
            LeaderTask duty = begun.pop();
            try {
                duty.end();
            } catch (RuntimeException e) {
                LOG.error("Failed to stop the leader task '{}'", duty.name(), e);
            }
        }
    }

    /** Ends all duties. Idempotent. */
    @Override
    public void close() {
        loop.close();
        synchronized (lifeLock) {
            endLocked();
        }
    }
}
