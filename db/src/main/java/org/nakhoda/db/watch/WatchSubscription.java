package org.nakhoda.db.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.FieldValue;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.WatchStream;

/**
 * One watcher's buffer.
 *
 * <pre>
 *   CATCHING_UP ── end of the past reached, under the feed's lock ──> LIVE
 *       │  buffer full: waits for the watcher                          │ buffer full: OVERRUN
 *       │  evicted: reads its page again                               │ evicted: OVERRUN
 *       └───────────────────────── close ───────> CLOSED <─────────────┘
 * </pre>
 *
 * <p>Lock order: the feed's, then this one's.
 */
final class WatchSubscription implements WatchStream {
    private final WatchCache feed;
    private final GroupResource resource;
    private final String namespace;
    private final Optional<FieldValue> wanted;
    private final int capacity;
    private final long capacityBytes;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final ArrayDeque<StoreEvent> buffer = new ArrayDeque<>();

    /** What the buffered objects take, which this watcher alone may keep in memory. */
    @GuardedBy("lock")
    private long bytes;

    @GuardedBy("lock")
    private State state = State.OPEN;

    @GuardedBy("lock")
    private boolean live;

    /** Everything up to here has been put into the buffer. */
    @GuardedBy("lock")
    private Revision cursor;

    /** Everything up to here has been drained. */
    @GuardedBy("lock")
    private Revision upTo;

    @GuardedBy("lock")
    private Runnable signal;

    /** Whether the buffer holds a page from the database. The next page is read only when this one is drained. */
    @GuardedBy("lock")
    private boolean replaying;

    /** Whether a page was evicted that the watcher has still to ask for. */
    @GuardedBy("lock")
    private boolean rewound;

    /** {@link System#nanoTime} of the last drain, or of the first event after it. */
    @GuardedBy("lock")
    private long idleSince;

    /**
     * @param capacity how many events the watcher may be behind
     * @param capacityBytes and how many bytes, unless it is one event
     */
    WatchSubscription(
            WatchCache feed,
            GroupResource resource,
            String namespace,
            Optional<FieldValue> wanted,
            Revision after,
            int capacity,
            long capacityBytes) {
        this.feed = feed;
        this.resource = resource;
        this.namespace = namespace;
        this.wanted = wanted;
        this.capacity = capacity;
        this.capacityBytes = capacityBytes;
        this.cursor = after;
        this.upTo = after;
    }

    GroupResource resource() {
        return resource;
    }

    String namespace() {
        return namespace;
    }

    Optional<FieldValue> wanted() {
        return wanted;
    }

    boolean wants(StoreEvent event) {
        return event.object().key().resource().equals(resource)
                && (namespace.isEmpty() || event.object().key().namespace().equals(namespace));
    }

    Revision cursor() {
        synchronized (lock) {
            return cursor;
        }
    }

    /** How many events of the past may be put into the buffer now; 0 if it is closed. */
    int room() {
        synchronized (lock) {
            return state == State.OPEN && !replaying && !rewound && roomBytes() > 0
                    ? Math.max(0, capacity - buffer.size())
                    : 0;
        }
    }

    /** Half of the capacity stays free for the changes that follow the past. */
    long roomBytes() {
        synchronized (lock) {
            return capacityBytes / 2 - bytes;
        }
    }

    /**
     * Memory that a subscription keeps alive beyond the ring.
     *
     * @param idleSince {@link System#nanoTime}
     */
    record Holding(WatchSubscription subscription, long bytes, long idleSince, boolean live) {}

    /** Empty if the ring, which has every event after {@code floor}, holds all of the buffer too. */
    Optional<Holding> holding(Revision floor) {
        synchronized (lock) {
            return buffer.isEmpty() || buffer.peek().revision().isAfter(floor)
                    ? Optional.empty()
                    : Optional.of(new Holding(this, bytes, idleSince, live));
        }
    }

    /**
     * Frees the buffer. A watcher that is catching up loses nothing: it reads the same events again when it next drains.
     *
     * @return the signal to run without a lock
     */
    Optional<Runnable> evict() {
        synchronized (lock) {
            if (state != State.OPEN || buffer.isEmpty()) {
                return Optional.empty();
            }
            if (live) {
                return endLocked(State.OVERRUN);
            }
            buffer.clear();
            bytes = 0;
            cursor = upTo;
            replaying = false;
            rewound = true;
            return takeSignalLocked();
        }
    }

    /**
     * Takes a page from the database, unless the subscription was rewound while it was read.
     *
     * @return the signal to run without a lock
     */
    Optional<Runnable> replay(Revision after, EventHistory.Page page) {
        synchronized (lock) {
            if (!cursor.equals(after)) {
                return Optional.empty();
            }
            replaying = !page.events().isEmpty();
            return append(page.events(), page.scannedTo());
        }
    }

    /** Takes a part of the past. @return the signal to run without a lock */
    Optional<Runnable> append(List<StoreEvent> past, Revision scannedTo) {
        synchronized (lock) {
            if (state != State.OPEN) {
                return Optional.empty();
            }
            past.forEach(this::addLocked);
            if (scannedTo.isAfter(cursor)) {
                cursor = scannedTo;
            }
            return past.isEmpty() ? Optional.empty() : takeSignalLocked();
        }
    }

    void goLive() {
        synchronized (lock) {
            live = true;
        }
    }

    /** Takes a change that has just been committed. @return the signal to run without a lock */
    Optional<Runnable> offer(StoreEvent event) {
        synchronized (lock) {
            if (state != State.OPEN || !event.revision().isAfter(cursor)) {
                return Optional.empty();
            }
            cursor = event.revision();
            if (buffer.size() >= capacity || !buffer.isEmpty() && bytes + size(event) > capacityBytes) {
                return endLocked(State.OVERRUN);
            }
            addLocked(event);
            return takeSignalLocked();
        }
    }

    boolean open() {
        synchronized (lock) {
            return state == State.OPEN;
        }
    }

    /** @return the signal to run without a lock */
    Optional<Runnable> end(State why) {
        synchronized (lock) {
            return state == State.OPEN ? endLocked(why) : Optional.empty();
        }
    }

    private static long size(StoreEvent event) {
        return event.heapBytes();
    }

    @GuardedBy("lock")
    private void addLocked(StoreEvent event) {
        if (buffer.isEmpty()) {
            idleSince = System.nanoTime();
        }
        buffer.add(event);
        bytes += size(event);
    }

    @GuardedBy("lock")
    private Optional<Runnable> endLocked(State why) {
        state = why;
        buffer.clear();
        bytes = 0;
        return takeSignalLocked();
    }

    @GuardedBy("lock")
    private Optional<Runnable> takeSignalLocked() {
        Runnable taken = signal;
        signal = null;
        return Optional.ofNullable(taken);
    }

    @Override
    public Batch drain(int max) {
        return drain(max, Long.MAX_VALUE);
    }

    @Override
    public Batch drain(int max, long maxBytes) {
        // read before the buffer is looked at: whatever is published by now has been offered
        Revision published = feed.published();
        List<StoreEvent> events = new ArrayList<>();
        boolean hungry;
        Batch batch;
        synchronized (lock) {
            long before = bytes;
            while (events.size() < max
                    && !buffer.isEmpty()
                    && (events.isEmpty() || before - bytes + size(buffer.peek()) <= maxBytes)) {
                StoreEvent event = buffer.poll();
                bytes -= size(event);
                events.add(event);
            }
            if (!events.isEmpty()) {
                upTo = events.get(events.size() - 1).revision();
                idleSince = System.nanoTime();
            }
            replaying = replaying && !buffer.isEmpty();
            rewound = false;
            if (buffer.isEmpty() && state == State.OPEN) {
                Revision complete = live ? published : cursor;
                if (complete.isAfter(upTo)) {
                    upTo = complete;
                }
            }
            hungry = !live
                    && state == State.OPEN
                    && !replaying
                    && buffer.size() <= capacity / 2
                    && bytes <= capacityBytes / 4;
            batch = new Batch(List.copyOf(events), upTo, state);
        }
        if (hungry) {
            feed.catchUp(this);
        }
        return batch;
    }

    @Override
    public void onReady(Runnable newSignal) {
        synchronized (lock) {
            if (buffer.isEmpty() && state == State.OPEN && !rewound) {
                signal = newSignal;
                return;
            }
        }
        newSignal.run();
    }

    @Override
    public void close() {
        feed.unsubscribe(this);
        end(State.CLOSED).ifPresent(Runnable::run);
    }
}
