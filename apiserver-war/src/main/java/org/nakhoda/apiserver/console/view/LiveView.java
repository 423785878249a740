package org.nakhoda.apiserver.console.view;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;
import org.nakhoda.db.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A view that is sent again whenever it has changed, a line each time. It holds no thread while it waits, and does nothing
 * while its client has not taken the last answer. Like a watch, it ends after a timeout.
 *
 * <pre>
 *   answer waits --poll--> pause --> look again --another answer--> answer waits
 *                            ^--the same---|  \--refused--> the Status waits --poll--> ended
 * </pre>
 */
final class LiveView implements FrameSource {
    private static final Logger LOG = LoggerFactory.getLogger(LiveView.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Backoff BACKOFF = new Backoff(PAUSE, Duration.ofSeconds(4));

    /** After which a view is made anew though the store has not changed: ages, masters and usage change without it. */
    private static final Duration STALE = Duration.ofSeconds(2);

    /** A view that is costly pauses so many times as long as it took. */
    private static final int RESTING = 4;

    private final Supplier<AuthorizedStoreView> looks;
    private final Function<AuthorizedStoreView, ObjectNode> view;
    private final long deadline;
    private final ScheduledExecutorService timer;
    private final Executor executor;
    private final Runnable onClose;
    private final Object lock = new Object();

    // by one thread at a time: the next look is scheduled when the last is over
    private AuthorizedStoreView look;
    private long lookedAt;
    private long tookNanos;
    private int failures;
    private byte[] sent;

    @GuardedBy("lock")
    private byte[] waiting;

    @GuardedBy("lock")
    private Runnable signal;

    @GuardedBy("lock")
    private Future<?> due;

    @GuardedBy("lock")
    private boolean over;

    @GuardedBy("lock")
    private boolean closed;

    /** @throws ApiException if the first answer is refused; {@code onClose} is not run then */
    LiveView(
            Supplier<AuthorizedStoreView> looks,
            Function<AuthorizedStoreView, ObjectNode> view,
            Duration timeout,
            ScheduledExecutorService timer,
            Executor executor,
            Runnable onClose) {
        this.looks = looks;
        this.view = view;
        this.deadline = System.nanoTime() + timeout.toNanos();
        this.timer = timer;
        this.executor = executor;
        this.onClose = onClose;
        this.sent = answer();
        this.waiting = sent;
        this.tookNanos = 0; // the first look has parsed all, and the others will not
    }

    private byte[] answer() {
        lookedAt = System.nanoTime();
        look = looks.get();
        try {
            return line(view.apply(look));
        } finally {
            tookNanos = System.nanoTime() - lookedAt;
        }
    }

    private static byte[] line(JsonNode answer) {
        byte[] json = Json.bytes(answer);
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    private void lookAgain() {
        if (System.nanoTime() - deadline >= 0) {
            offer(null, true);
            return;
        }

        try {
            byte[] answer = System.nanoTime() - lookedAt < STALE.toNanos() && look.isCurrent() ? sent : answer();
            failures = 0;
            if (!Arrays.equals(answer, sent)) {
                sent = answer;
                offer(answer, false);
                return;
            }
        } catch (ApiException e) {
            // what another master or server cannot say now, it may say soon
            if (e.code() < 500 && e.reason() != Reason.TOO_MANY_REQUESTS) {
                offer(line(e.toStatus()), true);
                return;
            }
            failures++;
        } catch (StoreException e) {
            failures++;
            LOG.debug("Live view is waiting for the leader: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Live view failed", e);
            offer(line(ApiErrors.internal().toStatus()), true);
            return;
        }
        pause();
    }

    private void pause() {
        try {
            synchronized (lock) {
                if (!over) {
                    long nanos = Math.max(BACKOFF.delay(failures).toNanos(), RESTING * tookNanos);
                    due = timer.schedule(() -> executor.execute(this::lookAgain), nanos, TimeUnit.NANOSECONDS);
                }
            }
        } catch (RejectedExecutionException masterEnds) {
            offer(null, true);
        }
    }

    private void offer(byte[] answer, boolean last) {
        Runnable ready;
        synchronized (lock) {
            if (over) {
                return;
            }
            waiting = answer;
            over = last;
            ready = signal;
            signal = null;
        }
        if (ready != null) {
            ready.run();
        }
    }

    @Override
    public byte[] poll() {
        byte[] answer;
        synchronized (lock) {
            answer = waiting;
            waiting = null;
        }
        if (answer != null) {
            pause();
        }
        return answer;
    }

    @Override
    public boolean ended() {
        synchronized (lock) {
            return over && waiting == null;
        }
    }

    @Override
    public void onReady(Runnable ready) {
        synchronized (lock) {
            if (waiting == null && !over) {
                signal = ready;
                return;
            }
        }
        ready.run();
    }

    @Override
    public void close() {
        synchronized (lock) {
            if (closed) {
                return;
            }
            closed = true;
            over = true;
            waiting = null;
            if (due != null) {
                due.cancel(false);
            }
        }
        onClose.run();
    }
}
