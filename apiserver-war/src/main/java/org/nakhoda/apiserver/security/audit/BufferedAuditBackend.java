package org.nakhoda.apiserver.security.audit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sink, and a bounded buffer before it that one task at a time empties in order. What is lost is counted; that events are lost
 * is logged when it begins and when it ends.
 *
 * <pre>
 * idle ─ an event ─> gathering ─ batch full, its time over, or closed ─> delivering ─ buffer empty ─> idle
 *                        ^──────────────────── more wait ────────────────────┘
 * </pre>
 */
final class BufferedAuditBackend {
    private static final Logger LOG = LoggerFactory.getLogger(BufferedAuditBackend.class);
    private static final long BUFFER_BYTES = 32L * 1024 * 1024;
    private static final long BATCH_BYTES = 4L * 1024 * 1024;
    private static final Duration FAREWELL = Duration.ofSeconds(5);

    /** Sizes are in events. */
    record Batching(int bufferSize, int batchSize, Duration longestWait) {}

    private final String name;
    private final AuditSink sink;
    private final Batching batching;
    private final Executor executor;
    private final LongAdder lost = new LongAdder();
    private final AtomicBoolean losing = new AtomicBoolean();
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Queue<byte[]> buffer = new ArrayDeque<>();

    @GuardedBy("lock")
    private long bytes;

    @GuardedBy("lock")
    private boolean draining;

    @GuardedBy("lock")
    private boolean closed;

    BufferedAuditBackend(String name, AuditSink sink, Batching batching, Executor executor) {
        this.name = name;
        this.sink = sink;
        this.batching = batching;
        this.executor = executor;
    }

    String name() {
        return name;
    }

    /** Goes on counting. */
    Number lost() {
        return lost;
    }

    /** Never blocks: an event that finds no room is lost. */
    void offer(byte[] event) {
        boolean room;
        boolean first = false;
        synchronized (lock) {
            room = buffer.size() < batching.bufferSize() && bytes + event.length <= BUFFER_BYTES;
            if (room) {
                buffer.add(event);
                bytes += event.length;
                first = !draining;
                draining = true;
                if (dueLocked()) {
                    lock.notifyAll();
                }
            }
        }
        if (!room) {
            lose(1, "events arrive faster than the backend accepts them, and its buffer is full");
        } else if (first) {
            try {
                executor.execute(this::drain);
            } catch (RejectedExecutionException e) {
                abandon();
            }
        }
    }

    /**
     * Past the buffer, on the caller's thread.
     *
     * @return whether the sink has them
     */
    boolean deliver(List<byte[]> events) {
        try {
            sink.deliver(events);
        } catch (IOException | RuntimeException e) {
            lose(events.size(), e.toString());
            return false;
        }
        if (losing.compareAndSet(true, false)) {
            LOG.info("Audit {} accepts events again; {} were lost since startup", name, lost);
        }
        return true;
    }

    private void lose(int events, String why) {
        lost.add(events);
        if (events > 0 && losing.compareAndSet(false, true)) {
            LOG.error("Dropping events for the audit {}: {}", name, why);
        }
    }

    private void drain() {
        boolean emptied = false;
        try {
            for (List<byte[]> batch = next(); !batch.isEmpty(); batch = next()) {
                deliver(batch);
            }
            emptied = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!emptied) {
                abandon();
            }
        }
    }

    /** @return empty if the task is to end */
    private List<byte[]> next() throws InterruptedException {
        synchronized (lock) {
            long end = System.nanoTime() + batching.longestWait().toNanos();
            while (!buffer.isEmpty() && !dueLocked() && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(lock, end - System.nanoTime());
            }
            List<byte[]> batch = new ArrayList<>();
            long before = bytes;
            while (!buffer.isEmpty() && batch.size() < batching.batchSize() && before - bytes < BATCH_BYTES) {
                bytes -= buffer.element().length;
                batch.add(buffer.remove());
            }
            draining = !batch.isEmpty();
            lock.notifyAll();
            return batch;
        }
    }

    @GuardedBy("lock")
    private boolean dueLocked() {
        return closed || bytes >= BATCH_BYTES || buffer.size() >= Math.min(batching.batchSize(), batching.bufferSize());
    }

    private void abandon() {
        int left;
        synchronized (lock) {
            left = buffer.size();
            buffer.clear();
            bytes = 0;
            draining = false;
            lock.notifyAll();
        }
        lose(left, "the delivery task was stopped");
    }

    /** Waits some seconds at most for the buffer to empty. Events that come later are still tried, at once. */
    void close() {
        sink.stop();
        synchronized (lock) {
            closed = true;
            lock.notifyAll();
            long end = System.nanoTime() + FAREWELL.toNanos();
            try {
                while (draining && end - System.nanoTime() > 0) {
                    TimeUnit.NANOSECONDS.timedWait(lock, end - System.nanoTime());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
