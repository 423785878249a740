package org.nakhoda.apiserver.registry.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.db.store.WatchStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The changes of one resource for all nodes, encoded and compressed once. A node then costs one write for each block of changes, however many
 * the block has. The first change after a pause is published at once; the next ones are collected for a moment.
 */
final class WatchBroadcast {

    private static final Logger LOG = LoggerFactory.getLogger(WatchBroadcast.class);
    private static final Duration COLLECT_PER_READER = Duration.ofMillis(2);
    private static final Duration LONGEST_COLLECT = Duration.ofMillis(500);

    /** Without changes the revision still advances this often, for the readers' bookmarks. */
    private static final Duration REFRESH = Duration.ofSeconds(1);

    /** A reader that is further behind ends, and its client resumes from the store. */
    private static final Duration RETENTION = Duration.ofMinutes(1);

    private static final long RETAINED_BYTES = 16 << 20;
    private static final int EVENTS_PER_BLOCK = 256;
    private static final int STORED_BYTES_PER_BLOCK = 1 << 20;
    /** After these, the timer's other tasks have their turn. */
    private static final int BLOCKS_PER_TURN = 8;

    private static final int PIECE_BYTES = 64 * 1024;

    private final WatchStream changes;
    private final WatchEventEncoder encoder;
    private final ScheduledExecutorService timer;
    private final Future<?> refresh;
    private final AtomicBoolean subscribed = new AtomicBoolean();

    /** Held while blocks are made, so that readers need not wait for that. Taken before {@link #lock}. */
    private final Object publishing = new Object();

    private final Object lock = new Object();

    /** By the revision of their last event. */
    @GuardedBy("lock")
    private final NavigableMap<Long, CompressedEventBlock> blocks = new TreeMap<>();

    @GuardedBy("lock")
    private final Set<Reader> readers = new LinkedHashSet<>();

    @GuardedBy("lock")
    private long retainedBytes;

    /** The blocks have every change after this revision, up to {@link #upTo}. */
    @GuardedBy("lock")
    private Revision floor;

    @GuardedBy("lock")
    private Revision upTo;

    @GuardedBy("lock")
    private long nextBlockNanos = System.nanoTime();

    @GuardedBy("lock")
    private boolean closed;

    /** @param changes those after {@code from}; closed when the last reader has left */
    WatchBroadcast(WatchStream changes, Revision from, WatchEventEncoder encoder, ScheduledExecutorService timer) {
        this.changes = changes;
        this.encoder = encoder;
        this.timer = timer;
        this.floor = from;
        this.upTo = from;
        this.refresh = timer.scheduleWithFixedDelay(this::publish, 0, REFRESH.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Empty if this has ended. */
    Optional<Reader> newReader() {
        synchronized (lock) {
            if (closed) {
                return Optional.empty();
            }
            Reader reader = new Reader();
            readers.add(reader);
            return Optional.of(reader);
        }
    }

    private void publish() {
        synchronized (publishing) {
            try {
                WatchStream.Batch batch;
                int turn = 0;
                do {
                    batch = changes.drain(EVENTS_PER_BLOCK, STORED_BYTES_PER_BLOCK);
                    append(CompressedEventBlock.of(batch.events(), encoder), batch.upTo());
                } while (!batch.events().isEmpty() && ++turn < BLOCKS_PER_TURN);
                if (batch.state() != WatchStream.State.OPEN) {
                    close();
                } else if (!subscribed.getAndSet(true)) {
                    changes.onReady(this::publishSoon);
                }
            } catch (ApiException notEncodable) {
                // each client meets it again in its own stream, and is told there
                close();
            } catch (RuntimeException e) {
                // the drained events are lost, so the clients must resume from the store
                LOG.error("Failed to publish changes to the nodes' watches, which will reconnect", e);
                close();
            }
        }
        signalReaders();
    }

    private void publishSoon() {
        long delay;
        synchronized (lock) {
            delay = nextBlockNanos - System.nanoTime();
        }
        try {
            var unused = timer.schedule(
                    () -> {
                        subscribed.set(false);
                        publish();
                    },
                    delay,
                    TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopping) {
            // the watches end with their connections
        }
    }

    private void append(Optional<CompressedEventBlock> block, Revision reached) {
        long now = System.nanoTime();
        synchronized (lock) {
            upTo = reached;
            if (block.isPresent()) {
                blocks.put(block.get().last().value(), block.get());
                retainedBytes += block.get().heapBytes();
                nextBlockNanos =
                        now + Math.min(LONGEST_COLLECT.toNanos(), readers.size() * COLLECT_PER_READER.toNanos());
            }
            while (!blocks.isEmpty()
                    && (retainedBytes > RETAINED_BYTES
                            || blocks.firstEntry().getValue().isOlderThan(RETENTION, now))) {
                CompressedEventBlock oldest = blocks.pollFirstEntry().getValue();
                retainedBytes -= oldest.heapBytes();
                floor = oldest.last();
            }
        }
    }

    private void signalReaders() {
        List<Runnable> signals = new ArrayList<>();
        synchronized (lock) {
            for (Reader reader : readers) {
                if (reader.signal != null && isReadyLocked(reader)) {
                    signals.add(reader.signal);
                    reader.signal = null;
                }
            }
        }
        signals.forEach(Runnable::run);
    }

    @GuardedBy("lock")
    private boolean isReadyLocked(Reader reader) {
        return hasEndedLocked(reader) || (!blocks.isEmpty() && blocks.lastKey() > reader.position.value());
    }

    @GuardedBy("lock")
    private boolean hasEndedLocked(Reader reader) {
        return closed || floor.isAfter(reader.position);
    }

    private void close() {
        synchronized (lock) {
            closed = true;
        }
        refresh.cancel(false);
        changes.close();
    }

    /** One watch's place in the broadcast. Its events come from {@link #take}; as a {@link WatchStream} it only reports progress and the end. */
    final class Reader implements WatchStream {

        /** Guarded by the broadcast's lock, as is {@link #signal}. */
        private Revision position = Revision.NONE;

        private Runnable signal;

        /** @return false if the broadcast does not reach back that far */
        boolean startAfter(Revision revision) {
            synchronized (lock) {
                position = revision;
                return !hasEndedLocked(this);
            }
        }

        /**
         * Writes the next blocks as gzip members.
         *
         * @return whether more are waiting
         */
        boolean take(ByteArrayOutputStream out) {
            List<CompressedEventBlock> taken = new ArrayList<>();
            Revision after;
            boolean more;
            synchronized (lock) {
                if (hasEndedLocked(this)) {
                    return false;
                }
                after = position;
                Iterator<CompressedEventBlock> unread =
                        blocks.tailMap(after.value(), false).values().iterator();
                for (long size = 0; size < PIECE_BYTES && unread.hasNext(); ) {
                    CompressedEventBlock block = unread.next();
                    taken.add(block);
                    size += block.heapBytes();
                    position = block.last();
                }
                more = unread.hasNext();
                if (!more && upTo.isAfter(position)) {
                    position = upTo;
                }
            }
            taken.forEach(block -> out.writeBytes(block.after(after)));
            return more;
        }

        @Override
        public Batch drain(int max) {
            synchronized (lock) {
                return new Batch(List.of(), position, hasEndedLocked(this) ? State.CLOSED : State.OPEN);
            }
        }

        @Override
        public void onReady(Runnable newSignal) {
            synchronized (lock) {
                if (!isReadyLocked(this)) {
                    signal = newSignal;
                    return;
                }
            }
            newSignal.run();
        }

        @Override
        public void close() {
            synchronized (lock) {
                if (!readers.remove(this) || !readers.isEmpty()) {
                    return;
                }
                closed = true;
            }
            WatchBroadcast.this.close();
        }
    }
}
