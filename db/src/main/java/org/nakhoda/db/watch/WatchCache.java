package org.nakhoda.db.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.CompactedException;
import org.nakhoda.db.store.FieldValue;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.WatchStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current state, the recent events and the watchers, which the single writer advances together.
 *
 * <p>State, ring and watchers change under one lock, so a watcher that subscribes right after reading a revision misses
 * nothing. Readers of the state take no lock. Watchers that begin before the ring read the {@link EventHistory} on
 * the executor given, page by page as they drain, until the ring holds the rest.
 *
 * <p>Buffers share their events with the ring. What they hold beyond it, all together, is bounded by the ring's size once more:
 * the watchers that have been idle longest are evicted.
 */
public final class WatchCache implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchCache.class);
    private static final int PAGE = 500;

    /** Evicting a live watcher makes it list again, which is not worth less than this. */
    private static final long LEAST_EVICTED_BYTES = 16 << 10;

    private final EventHistory history;
    private final Executor executor;
    private final int buffer;
    private final long bufferBytes;
    private final int ringEvents;
    private final long ringBytes;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private EventRingBuffer ring;

    @GuardedBy("lock")
    private final WatcherIndex live = new WatcherIndex();

    /** Those that are not live yet. */
    @GuardedBy("lock")
    private final Set<WatchSubscription> catchingUp = new HashSet<>();

    /** Those of them whose past is being read on the executor. */
    @GuardedBy("lock")
    private final Set<WatchSubscription> reading = new HashSet<>();

    @GuardedBy("lock")
    private boolean closed;

    /** Bytes published or replayed since the buffers were last measured: they cannot have grown by more. */
    @GuardedBy("lock")
    private long unmeasured;

    @GuardedBy("lock")
    private long evictions;

    private volatile ClusterStateSnapshot state;
    private volatile Revision published;
    private volatile Revision compactedTo;

    /**
     * @param compactedTo the history reaches back to right after this revision
     * @param buffer how many events a watcher may be behind; with the ring's bytes at most
     */
    public WatchCache(
            ClusterStateSnapshot state,
            Revision compactedTo,
            EventHistory history,
            Executor executor,
            int ringEvents,
            long ringBytes,
            int buffer) {
        this.state = state;
        this.published = state.revision();
        this.compactedTo = compactedTo;
        this.history = history;
        this.executor = executor;
        this.buffer = buffer;
        this.bufferBytes = ringBytes;
        this.ringEvents = ringEvents;
        this.ringBytes = ringBytes;
        this.ring = new EventRingBuffer(ringEvents, ringBytes, state.revision());
    }

    public ClusterStateSnapshot state() {
        return state;
    }

    /** Every change up to here has been offered to every live watcher. */
    Revision published() {
        return published;
    }

    /** Makes a committed batch visible. For the writer only. */
    public void publish(List<StoreEvent> events) {
        if (events.isEmpty()) {
            return;
        }
        ClusterStateSnapshot next = state.after(events);
        List<Runnable> signals = new ArrayList<>();
        synchronized (lock) {
            state = next;
            List<WatchSubscription> ended = new ArrayList<>();
            for (StoreEvent event : events) {
                ring.append(event);
                unmeasured += event.heapBytes();
                live.forEachOf(event, subscription -> {
                    subscription.offer(event).ifPresent(signals::add);
                    if (!subscription.open()) {
                        ended.add(subscription);
                    }
                });
            }
            ended.forEach(live::remove);
            evictLocked(signals);
            published = next.revision();
            lock.notifyAll();
        }
        signals.forEach(Runnable::run);
    }

    @GuardedBy("lock")
    private void evictLocked(List<Runnable> signals) {
        if (unmeasured < ringBytes / 4) {
            return;
        }
        unmeasured = 0;
        List<WatchSubscription.Holding> holdings = holdingsLocked();
        long held =
                holdings.stream().mapToLong(WatchSubscription.Holding::bytes).sum();
        long now = System.nanoTime();
        holdings.sort(Comparator.comparingLong(holding -> holding.idleSince() - now));
        // The last one stays, so that somebody gets ahead even if a single page exceeds the budget.
        for (WatchSubscription.Holding holding : holdings.subList(0, Math.max(0, holdings.size() - 1))) {
            if (held > ringBytes * 3 / 4 && (!holding.live() || holding.bytes() >= LEAST_EVICTED_BYTES)) {
                held -= holding.bytes();
                evictions++;
                holding.subscription().evict().ifPresent(signals::add);
                if (!holding.subscription().open()) {
                    live.remove(holding.subscription());
                }
            }
        }
    }

    @GuardedBy("lock")
    private List<WatchSubscription.Holding> holdingsLocked() {
        List<WatchSubscription> all = live.all();
        all.addAll(catchingUp);
        List<WatchSubscription.Holding> holdings = new ArrayList<>();
        for (WatchSubscription subscription : all) {
            subscription.holding(ring.floor()).ifPresent(holdings::add);
        }
        return holdings;
    }

    /** How many bytes the watchers' buffers hold beyond the ring. */
    public long bufferedBytes() {
        synchronized (lock) {
            return holdingsLocked().stream()
                    .mapToLong(WatchSubscription.Holding::bytes)
                    .sum();
        }
    }

    /** How often a watcher's buffer was freed because all of them together held too much. */
    public long evictions() {
        synchronized (lock) {
            return evictions;
        }
    }

    /**
     * Begins anew with another state, because what lies between is not known here. Whoever watches has to list again.
     *
     * @param upTo the history is gone up to here
     */
    public void reset(ClusterStateSnapshot other, Revision upTo) {
        List<WatchSubscription> all;
        synchronized (lock) {
            state = other;
            ring = new EventRingBuffer(ringEvents, ringBytes, other.revision());
            published = other.revision();
            compactedTo = upTo;
            all = live.all();
            all.addAll(catchingUp);
            lock.notifyAll();
        }
        all.forEach(subscription -> end(subscription, WatchStream.State.OVERRUN));
    }

    /**
     * Every resource's changes after a revision, in order; waits for some if there are none yet.
     *
     * @param max how many at most
     * @return empty if memory does not reach back that far
     */
    public Optional<List<StoreEvent>> changesAfter(Revision after, int max, Duration patience)
            throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        synchronized (lock) {
            while (!closed && !published.isAfter(after)) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    break;
                }
                TimeUnit.NANOSECONDS.timedWait(lock, left);
            }
            if (ring.floor().isAfter(after) || after.isAfter(published)) {
                return Optional.empty();
            }
            return Optional.of(recentAfter(after, max));
        }
    }

    /** As {@link #changesAfter}, without waiting. Empty if there are none, or memory does not reach back that far. */
    public List<StoreEvent> recentAfter(Revision after, int max) {
        List<StoreEvent> changes = new ArrayList<>();
        synchronized (lock) {
            if (!ring.floor().isAfter(after)) {
                for (int index = ring.indexAfter(after); index < ring.size() && changes.size() < max; index++) {
                    changes.add(ring.get(index));
                }
            }
        }
        return changes;
    }

    /**
     * The {@link StoreEvent#checksum} of the event at a revision, or {@link StoreEvent#NO_CHECKSUM} if that revision has none.
     *
     * @return empty if memory does not reach back that far
     */
    public OptionalLong checksumAt(Revision revision) {
        StoreEvent event;
        synchronized (lock) {
            if (!revision.isAfter(ring.floor())) {
                return OptionalLong.empty();
            }
            int index = ring.indexAfter(revision) - 1;
            event = index < 0 ? null : ring.get(index);
        }
        return OptionalLong.of(
                event != null && event.revision().equals(revision) ? event.checksum() : StoreEvent.NO_CHECKSUM);
    }

    /**
     * Waits until readers see a revision.
     *
     * @return whether they do
     */
    public boolean await(Revision revision, Duration patience) throws InterruptedException {
        if (!revision.isAfter(published)) {
            return true;
        }
        long deadline = System.nanoTime() + patience.toNanos();
        synchronized (lock) {
            while (!closed && revision.isAfter(published)) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(lock, left);
            }
            return !closed;
        }
    }

    /** Whether memory has every change after this revision. */
    public boolean isInMemory(Revision after) {
        synchronized (lock) {
            return !ring.floor().isAfter(after);
        }
    }

    /** The history is gone up to here. */
    public Revision compactedTo() {
        return compactedTo;
    }

    /** To be called before events up to {@code revision} are dropped from the history. */
    public void compactTo(Revision revision) {
        if (revision.isAfter(compactedTo)) {
            compactedTo = revision;
        }
    }

    /**
     * @throws CompactedException if the history does not reach back to {@code after}
     */
    public WatchStream subscribe(GroupResource resource, String namespace, Optional<FieldValue> wanted, Revision after)
            throws CompactedException {
        if (compactedTo.isAfter(after)) {
            throw new CompactedException(after, compactedTo);
        }
        WatchSubscription subscription =
                new WatchSubscription(this, resource, namespace, wanted, after, buffer, bufferBytes);
        synchronized (lock) {
            if (closed) {
                subscription.end(WatchStream.State.CLOSED);
                return subscription;
            }
            catchingUp.add(subscription);
        }
        catchUp(subscription);
        return subscription;
    }

    void unsubscribe(WatchSubscription subscription) {
        synchronized (lock) {
            live.remove(subscription);
            catchingUp.remove(subscription);
        }
    }

    /** Moves a subscription on: at once if memory holds what it lacks, else on the executor. */
    void catchUp(WatchSubscription subscription) {
        Optional<Runnable> next;
        synchronized (lock) {
            if (!catchingUp.contains(subscription) || reading.contains(subscription) || subscription.room() == 0) {
                return;
            }
            if (ring.floor().isAfter(subscription.cursor())) {
                reading.add(subscription);
                next = Optional.of(() -> readPastLater(subscription));
            } else {
                next = fromRingLocked(subscription);
            }
        }
        next.ifPresent(Runnable::run);
    }

    private void readPastLater(WatchSubscription subscription) {
        try {
            executor.execute(() -> readPast(subscription));
        } catch (RejectedExecutionException e) {
            // the store closes, and with it every watcher
            end(subscription, WatchStream.State.CLOSED);
        }
    }

    @GuardedBy("lock")
    private Optional<Runnable> fromRingLocked(WatchSubscription subscription) {
        List<StoreEvent> past = new ArrayList<>();
        int room = subscription.room();
        long roomBytes = subscription.roomBytes();
        Revision scannedTo = subscription.cursor();
        int index = ring.indexAfter(scannedTo);
        for (; index < ring.size() && past.size() < room && roomBytes > 0; index++) {
            StoreEvent event = ring.get(index);
            scannedTo = event.revision();
            if (subscription.wants(event)) {
                past.add(event);
                roomBytes -= event.heapBytes();
            }
        }
        Optional<Runnable> signal = subscription.append(past, scannedTo);
        if (index == ring.size()) {
            catchingUp.remove(subscription);
            live.add(subscription);
            subscription.goLive();
        }
        return signal;
    }

    /** One page of the history; the next one follows when the watcher has drained it. */
    private void readPast(WatchSubscription subscription) {
        List<Runnable> signals = new ArrayList<>();
        try {
            int room = Math.min(PAGE, subscription.room());
            Revision after = subscription.cursor();
            Revision floor;
            synchronized (lock) {
                floor = ring.floor();
            }
            if (room > 0 && floor.isAfter(after)) {
                EventHistory.Page page =
                        history.read(subscription.resource(), subscription.namespace(), after, floor, room);
                if (compactedTo.isAfter(after)) {
                    throw new CompactedException(after, compactedTo);
                }
                synchronized (lock) {
                    subscription.replay(after, page).ifPresent(signals::add);
                    unmeasured += page.events().stream()
                            .mapToLong(StoreEvent::heapBytes)
                            .sum();
                    evictLocked(signals);
                }
            }
        } catch (CompactedException e) {
            end(subscription, WatchStream.State.OVERRUN);
        } catch (RuntimeException e) {
            LOG.warn("Failed to read the history of {}, closing its watcher", subscription.resource(), e);
            end(subscription, WatchStream.State.CLOSED);
        } finally {
            synchronized (lock) {
                reading.remove(subscription);
            }
        }
        signals.forEach(Runnable::run);
        catchUp(subscription);
    }

    private void end(WatchSubscription subscription, WatchStream.State why) {
        unsubscribe(subscription);
        subscription.end(why).ifPresent(Runnable::run);
    }

    /**
     * A resource's state at an earlier revision, by undoing what has happened to it since.
     *
     * @return empty if memory does not reach back that far, or the revision is still to come
     */
    public Optional<ClusterStateSnapshot> stateAt(GroupResource resource, Revision revision) {
        ClusterStateSnapshot now;
        List<StoreEvent> since = new ArrayList<>();
        synchronized (lock) {
            now = state;
            if (revision.isAfter(now.revision()) || ring.floor().isAfter(revision)) {
                return Optional.empty();
            }
            ring.forEachAfter(revision, event -> {
                if (event.object().key().resource().equals(resource)) {
                    since.add(event);
                }
            });
        }
        return Optional.of(now.before(resource, since, revision));
    }

    @Override
    public void close() {
        List<WatchSubscription> all;
        synchronized (lock) {
            closed = true;
            lock.notifyAll();
            all = live.all();
            all.addAll(catchingUp);
        }
        all.forEach(subscription -> end(subscription, WatchStream.State.CLOSED));
    }
}
