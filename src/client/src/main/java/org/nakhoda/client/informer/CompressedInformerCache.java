package org.nakhoda.client.informer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nakhoda.client.queue.ObjectName;

/**
 * An informer's cache. Recently used objects are kept decoded and the others as compressed JSON, because a decoded object takes many
 * times the room of its text: a hundred thousand pods would fill a gigabyte.
 *
 * <pre>
 *   put ──> RECENT ──too many others used since, this one not──> PACKED ──get──> RECENT
 * </pre>
 *
 * An object that is read by itself or through an index becomes recent; a walk over all objects leaves them packed. Readers that hold
 * the same packed object at the same time share one decoded copy. Many threads may read while one writes.
 */
final class CompressedInformerCache<T> {
    /** Enough for what controllers work on at a time. */
    static final int RECENT = 1000;

    /** The JSON of the recent objects together. */
    static final long RECENT_BYTES = 8L << 20;

    /** A decoded object; {@code touched} gives it a second chance when its turn to be packed comes. */
    private static final class Recent<T> {
        private final T object;
        private final Supplier<Packed<T>> packed;
        private final QueueEntry turn;
        private volatile boolean touched;

        Recent(QueueEntry turn, T object, Supplier<Packed<T>> packed) {
            this.turn = turn;
            this.object = object;
            this.packed = packed;
        }
    }

    private static final class Packed<T> {
        private final byte[] bytes;

        @GuardedBy("this")
        private WeakReference<T> decoded;

        Packed(byte[] bytes) {
            this.bytes = bytes;
        }

        synchronized T decode(CompressedInformerCache<T> store) {
            T object = decoded == null ? null : decoded.get();
            if (object == null) {
                object = store.reader.apply(store.packing.unpack(bytes));
                decoded = new WeakReference<>(object);
            }
            return object;
        }
    }

    /** A place in the queue. It does not hold its object, which may be replaced or removed long before the turn comes. */
    private static final class QueueEntry {
        private final ObjectName name;
        private final int bytes;

        QueueEntry(ObjectName name, int bytes) {
            this.name = name;
            this.bytes = bytes;
        }
    }

    private final Function<byte[], T> reader;
    private final JsonCompressor packing = new JsonCompressor();
    /** Either a {@code Recent} or a {@code Packed}. */
    private final Map<ObjectName, Object> items = new ConcurrentHashMap<>();

    private final ReentrantLock turnsLock = new ReentrantLock();

    @GuardedBy("turnsLock")
    private final Queue<QueueEntry> turns = new ArrayDeque<>();

    @GuardedBy("turnsLock")
    private long turnBytes;

    /** @param reader makes an object of its JSON */
    CompressedInformerCache(Function<byte[], T> reader) {
        this.reader = reader;
    }

    /** @return the former state; null if there was none */
    T put(ObjectName name, T object, byte[] json) {
        Recent<T> item =
                new Recent<>(new QueueEntry(name, json.length), object, () -> new Packed<>(packing.pack(json)));
        T former = object(items.put(name, item));
        queue(item.turn);
        return former;
    }

    /** @return the last state; null if there was none */
    T remove(ObjectName name) {
        return object(items.remove(name));
    }

    /** Null if there is none. */
    T get(ObjectName name) {
        Object item = items.get(name);
        if (item instanceof Packed<?>) {
            Packed<T> packed = packed(item);
            QueueEntry turn = new QueueEntry(name, JsonCompressor.unpackedLength(packed.bytes));
            Recent<T> recent = new Recent<>(turn, packed.decode(this), () -> packed);
            if (items.replace(name, packed, recent)) {
                queue(turn);
            }
            return recent.object;
        }
        if (item != null) {
            recent(item).touched = true;
        }
        return object(item);
    }

    Set<ObjectName> names() {
        return items.keySet();
    }

    Stream<T> values() {
        return items.values().stream().map(this::object);
    }

    /** How many are kept as they are; for tests. */
    long recentCount() {
        return items.values().stream().filter(item -> item instanceof Recent<?>).count();
    }

    @SuppressWarnings("unchecked")
    private Recent<T> recent(Object item) {
        return (Recent<T>) item;
    }

    @SuppressWarnings("unchecked")
    private Packed<T> packed(Object item) {
        return (Packed<T>) item;
    }

    private T object(Object item) {
        if (item == null) {
            return null;
        }
        return item instanceof Packed<?> ? packed(item).decode(this) : recent(item).object;
    }

    private void queue(QueueEntry turn) {
        turnsLock.lock();
        try {
            turns.add(turn);
            turnBytes += turn.bytes;
            while (turns.size() > RECENT || turnBytes > RECENT_BYTES) {
                QueueEntry first = turns.remove();
                turnBytes -= first.bytes;
                if (!(items.get(first.name) instanceof Recent<?> item) || item.turn != first) {
                    continue; // replaced or removed meanwhile
                }
                if (item.touched) {
                    item.touched = false;
                    turns.add(first);
                    turnBytes += first.bytes;
                } else {
                    items.replace(first.name, item, item.packed.get());
                }
            }
        } finally {
            turnsLock.unlock();
        }
    }
}
