package org.nakhoda.apiserver.console.view;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.store.StoredObject;

/**
 * What was worked out of stored objects, for as long as they are unchanged and somebody asks. It follows no watch: an entry
 * is good if its revision is the object's. What nobody has asked for during a whole period is dropped, and when nothing is
 * left, nothing is scheduled either. What does not fit is worked out anew each time.
 */
final class ObjectSummaryCache<T> {
    private final ScheduledExecutorService timer;
    private final Duration period;
    private final long capacity;
    private final ToIntFunction<T> weigher;
    private final AtomicBoolean sweepIsDue = new AtomicBoolean();
    private volatile Shelf<T> shelf = new Shelf<>();

    private record Key(ResourceType type, ResourceKey object) {}

    private static final class Held<T> {
        final Revision revision;
        final T value;
        final int weight;
        volatile boolean used = true;

        Held(Revision revision, T value, int weight) {
            this.revision = revision;
            this.value = value;
            this.weight = weight;
        }
    }

    /** Replaced when it is empty, for a map never shrinks. */
    private static final class Shelf<T> {
        final Map<Key, Held<T>> held = new ConcurrentHashMap<>();
        final AtomicLong weight = new AtomicLong();
    }

    /** @param capacity in the units of {@code weigher} */
    ObjectSummaryCache(ScheduledExecutorService timer, Duration period, long capacity, ToIntFunction<T> weigher) {
        this.timer = timer;
        this.period = period;
        this.capacity = capacity;
        this.weigher = weigher;
    }

    /** Null if nothing is kept of this state of the object. */
    T find(ResourceType type, StoredObject object) {
        Held<T> held = shelf.held.get(new Key(type, object.key()));
        if (held == null || !held.revision.equals(object.revision())) {
            return null;
        }
        if (!held.used) {
            held.used = true;
        }
        return held.value;
    }

    /** @return {@code value} */
    T keep(ResourceType type, StoredObject object, T value) {
        Shelf<T> present = shelf;
        Held<T> fresh = new Held<>(object.revision(), value, weigher.applyAsInt(value));
        present.held.compute(new Key(type, object.key()), (key, old) -> {
            if (present.weight.addAndGet(fresh.weight - (old == null ? 0 : old.weight)) <= capacity) {
                return fresh;
            }
            present.weight.addAndGet(-fresh.weight);
            return null;
        });
        sweepLater();
        return value;
    }

    long weight() {
        return shelf.weight.get();
    }

    private void sweepLater() {
        if (!sweepIsDue.get() && sweepIsDue.compareAndSet(false, true)) {
            try {
                var unused = timer.schedule(this::sweep, period.toMillis(), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException masterEnds) {
                shelf = new Shelf<>();
            }
        }
    }

    private void sweep() {
        Shelf<T> present = shelf;
        present.held.forEach((key, held) -> {
            if (held.used) {
                held.used = false;
            } else if (present.held.remove(key, held)) {
                present.weight.addAndGet(-held.weight);
            }
        });
        sweepIsDue.set(false);
        if (present.held.isEmpty()) {
            shelf = new Shelf<>();
        } else {
            sweepLater();
        }
    }
}
