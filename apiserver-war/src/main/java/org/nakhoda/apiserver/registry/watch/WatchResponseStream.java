package org.nakhoda.apiserver.registry.watch;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiResponse.FrameSource;
import org.nakhoda.db.store.ListResult;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.WatchStream;

/**
 * The response stream of one watch. It holds no thread: whoever reads it polls while there is something, and is signalled when the store has
 * changes, when a bookmark is due and when the watch has lasted long enough.
 *
 * <pre>
 *   initial objects -> (mark) -> changes and bookmarks -> ended: timed out | fell behind (ERROR 410) | store closed
 *                                                                | kind declared anew | object not convertible (ERROR)
 * </pre>
 */
final class WatchResponseStream implements FrameSource {
    private static final long BOOKMARK_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int PIECE_BYTES = 32 * 1024;

    /** So many objects are looked at for one piece, selected or not: the caller's thread has other watches, too. */
    private static final int BATCH = 256;

    private final WatchEventEncoder frames;
    private final boolean bookmarks;
    private final long deadline;
    private final List<Future<?>> reminders;
    private final AtomicReference<Runnable> waiting = new AtomicReference<>();

    private volatile WatchStream stream;
    private List<StoredObject> initial;
    private int sent;

    /** What was drained and is not all written yet; null if there is none. */
    private WatchStream.Batch batch;

    private int written;
    private boolean markDue;
    private ApiException fault;
    private Revision reached;
    private long nextBookmark;
    private boolean ended;

    /** Whether the last piece was full, so that the next one need not wait for a turn. */
    private boolean behind;

    private volatile boolean subscribed;
    private Executor wakeUps = Runnable::run;

    private WatchResponseStream(
            WatchStream stream,
            WatchEventEncoder frames,
            boolean bookmarks,
            Duration timeout,
            ScheduledExecutorService timer) {
        this.stream = stream;
        this.frames = frames;
        this.bookmarks = bookmarks;
        long now = System.nanoTime();
        this.deadline = now + timeout.toNanos();
        this.nextBookmark = now + BOOKMARK_NANOS;
        this.initial = List.of();
        this.reached = Revision.NONE;
        this.reminders = new ArrayList<>(2);
        if (timer != null) {
            reminders.add(timer.schedule(this::signal, timeout.toNanos(), TimeUnit.NANOSECONDS));
            if (bookmarks) {
                reminders.add(timer.scheduleWithFixedDelay(
                        this::signal, BOOKMARK_NANOS, BOOKMARK_NANOS, TimeUnit.NANOSECONDS));
            }
        }
    }

    /** Changes only. */
    static WatchResponseStream changes(
            Revision after,
            WatchStream stream,
            WatchEventEncoder frames,
            boolean bookmarks,
            Duration timeout,
            ScheduledExecutorService timer) {
        WatchResponseStream watch = new WatchResponseStream(stream, frames, bookmarks, timeout, timer);
        watch.reached = after;
        return watch;
    }

    /** The listed objects, then the changes that came after them. */
    static WatchResponseStream after(
            ListResult listing,
            boolean mark,
            WatchStream stream,
            WatchEventEncoder frames,
            boolean bookmarks,
            Duration timeout,
            ScheduledExecutorService timer) {
        WatchResponseStream watch = new WatchResponseStream(stream, frames, bookmarks, timeout, timer);
        watch.initial = listing.objects();
        watch.reached = listing.revision();
        watch.markDue = mark;
        return watch;
    }

    /** A watch that cannot be: one ERROR event, as Kubernetes' clients expect, instead of a refused request. */
    static WatchResponseStream failed(WatchEventEncoder frames, ApiException fault) {
        WatchResponseStream watch = new WatchResponseStream(null, frames, false, Duration.ZERO, null);
        watch.fault = fault;
        return watch;
    }

    /** Lets a pacer decide when the reader learns of changes. Before the stream is read. */
    void paceBy(Executor pacer) {
        wakeUps = pacer;
    }

    /** The revision up to which all has been polled, and nothing after it. Empty within the initial events and within a batch. */
    Optional<Revision> position() {
        return stream == null || batch != null || !initial.isEmpty() || markDue
                ? Optional.empty()
                : Optional.of(reached);
    }

    /** Replaces the source of changes with one that begins after {@link #position}. */
    void continueWith(WatchStream next) {
        WatchStream previous = stream;
        stream = next;
        subscribed = false;
        previous.close();
    }

    @Override
    public byte[] poll() {
        if (ended) {
            return null;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(1024);
        try {
            fill(out);
        } catch (ApiException e) {
            fault = e;
        }
        if (fault != null) {
            frames.error(fault, out);
            ended = true;
        }
        behind = out.size() >= PIECE_BYTES;
        return out.size() == 0 ? null : out.toByteArray();
    }

    /** @throws ApiException if an object cannot be shown; what was written before it stays */
    private void fill(ByteArrayOutputStream out) {
        if (fault != null) {
            return;
        }
        int end = Math.min(initial.size(), sent + BATCH);
        while (out.size() < PIECE_BYTES && sent < end) {
            frames.initial(initial.get(sent++), out);
        }
        if (sent == initial.size() && !initial.isEmpty()) {
            initial = List.of();
            sent = 0;
        }
        if (initial.isEmpty() && out.size() < PIECE_BYTES) {
            if (markDue) {
                frames.bookmark(reached, true, out);
                markDue = false;
            }
            drain(out);
        }
    }

    /** Drains no more than a piece at a time: what is held here while the client does not read is in no budget. */
    private void drain(ByteArrayOutputStream out) {
        int seen = 0;
        while (!ended && seen < BATCH && out.size() < PIECE_BYTES) {
            if (batch == null) {
                batch = stream.drain(BATCH - seen, PIECE_BYTES);
                written = 0;
            }
            List<StoreEvent> events = batch.events();
            if (!events.isEmpty() && frames.areOutdated()) {
                ended = true;
                return;
            }
            while (out.size() < PIECE_BYTES && written < events.size()) {
                frames.change(events.get(written++), out);
            }
            if (written == events.size()) {
                finish(batch, out);
                batch = null;
            }
            if (events.isEmpty()) {
                return;
            }
            seen += events.size();
        }
    }

    private void finish(WatchStream.Batch done, ByteArrayOutputStream out) {
        if (done.upTo().isAfter(reached)) {
            reached = done.upTo();
        }
        if (done.state() != WatchStream.State.OPEN) {
            if (done.state() == WatchStream.State.OVERRUN) {
                frames.error(RequestedResourceVersion.expired(reached), out);
            }
            ended = true;
            return;
        }
        long now = System.nanoTime();
        boolean timedOut = now - deadline >= 0;
        if (bookmarks && (timedOut || now - nextBookmark >= 0) && reached.value() > 0) {
            frames.bookmark(reached, false, out);
            nextBookmark = now + BOOKMARK_NANOS;
        }
        ended = timedOut;
    }

    @Override
    public boolean mayWait() {
        return frames.areConvertedElsewhere();
    }

    @Override
    public boolean ended() {
        return ended;
    }

    @Override
    public void onReady(Runnable signal) {
        waiting.set(signal);
        if (ended || behind || batch != null || sent < initial.size() || markDue || System.nanoTime() - deadline >= 0) {
            signal();
        } else if (!subscribed) {
            subscribed = true;
            stream.onReady(() -> wakeUps.execute(() -> {
                subscribed = false;
                signal();
            }));
        }
    }

    private void signal() {
        Runnable signal = waiting.getAndSet(null);
        if (signal != null) {
            signal.run();
        }
    }

    @Override
    public void close() {
        reminders.forEach(reminder -> reminder.cancel(false));
        if (stream != null) {
            stream.close();
        }
        waiting.set(null);
    }
}
