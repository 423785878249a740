package org.nakhoda.db.writer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoreException;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects writes for which disk or memory has no room, early enough that deletions and heartbeats still fit. It keeps no alarm
 * that somebody would have to clear: every batch is judged by what is free then. For the writer's thread, but for {@link #usage}.
 */
public final class CapacityGuard {
    private static final Logger LOG = LoggerFactory.getLogger(CapacityGuard.class);

    /** A tenth of the file system stays free, and no more than this. */
    private static final long LARGEST_RESERVE = 1L << 30;

    static final String DISK_ADVICE =
            "Deletions are still accepted. Free space on that disk, or lower history-size; writes are then accepted again";

    private final Supplier<Optional<Path>> directory;
    private final ObjectMemoryQuota quota;
    private volatile boolean diskLow;
    private volatile long objectBytes;
    private final long objectLimit;
    private boolean memoryLow;
    private final BooleanSupplier heapPressure;
    private boolean heapFull;
    private final AtomicLong rejected = new AtomicLong();

    /**
     * @param directory of the database; empty for an external one, whose disk cannot be seen from here
     * @param objectLimit how many bytes of {@link StoredObject#heapBytes} all current objects may take
     */
    public CapacityGuard(Supplier<Optional<Path>> directory, long objectLimit) {
        this(directory, objectLimit, HeapPressure.ofThisProcess());
    }

    CapacityGuard(Supplier<Optional<Path>> directory, long objectLimit, BooleanSupplier heapPressure) {
        this.heapPressure = heapPressure;
        this.directory = directory;
        this.quota = new ObjectMemoryQuota(objectLimit);
        this.objectLimit = objectLimit;
    }

    /** @param rejected writes since this master began to lead */
    public record Usage(long objectBytes, boolean diskLow, long rejected) {
        public static final Usage NONE = new Usage(0, false, 0);
    }

    public Usage usage() {
        return new Usage(objectBytes, diskLow, rejected.get());
    }

    void recount(ClusterStateSnapshot state) {
        quota.recount(state);
        checkMemory();
    }

    void committed(List<StoreEvent> events) {
        quota.committed(events);
        checkMemory();
    }

    /** Warns once at three quarters of the limit, and again only after the use has fallen below two thirds. */
    private void checkMemory() {
        objectBytes = quota.total();
        if (!memoryLow && objectBytes > objectLimit / 4 * 3) {
            memoryLow = true;
            LOG.warn(
                    "Objects use {} of the {} MiB that the heap has for them, so growth will soon be rejected. Delete objects, or raise master-heap",
                    objectBytes >> 20,
                    objectLimit >> 20);
        } else if (objectBytes < objectLimit / 3 * 2) {
            memoryLow = false;
        }
    }

    /** Connections, watches and queues share the heap with the objects, and may leave these less than their limit. */
    private void checkHeap() {
        if (heapPressure.getAsBoolean() == heapFull) {
            return;
        }
        heapFull = !heapFull;
        if (heapFull) {
            // small namespaces keep a little room
            quota.setLimit(Math.min(objectLimit, quota.total() + objectLimit / 64));
            LOG.error("The heap is nearly full, so growth is rejected. Delete objects, or raise master-heap");
        } else {
            quota.setLimit(objectLimit);
            LOG.info("The heap has room again, accepting growth");
        }
    }

    /** Asks the file system. One that does not answer counts as having room. */
    boolean checkDisk() {
        boolean low = directory
                .get()
                .map(Path::toFile)
                .filter(disk -> disk.getUsableSpace() < Math.min(LARGEST_RESERVE, disk.getTotalSpace() / 10))
                .isPresent();
        if (low && !diskLow) {
            LOG.error(
                    "The disk of {} is nearly full, so writes are rejected. {}",
                    directory.get().orElse(null),
                    DISK_ADVICE);
        } else if (diskLow && !low) {
            LOG.info("Database disk has free space again, accepting writes");
        }
        diskLow = low;
        return low;
    }

    /** Fails the writes that have no room, and returns the others. */
    List<PendingWrite> admit(List<PendingWrite> batch, ClusterStateSnapshot state) {
        checkDisk();
        checkHeap();
        quota.beginBatch();
        List<PendingWrite> admitted = new ArrayList<>(batch.size());
        Set<ResourceKey> changed = new HashSet<>();
        for (PendingWrite pending : batch) {
            Write write = pending.write();
            StoredObject current = state.get(write.key());
            // A client learns of a failed precondition as usual: "create if missing" must go on working.
            boolean fails = !changed.contains(write.key()) && !preconditionHolds(write, current);
            Optional<String> reason = fails ? Optional.empty() : rejection(write, current);
            if (reason.isPresent()) {
                rejected.incrementAndGet();
                pending.fail(StoreException.Reason.FULL, reason.get(), null);
            } else {
                admitted.add(pending);
                if (!fails) {
                    changed.add(write.key());
                }
            }
        }
        return admitted;
    }

    private static boolean preconditionHolds(Write write, StoredObject current) {
        return write instanceof Write.Update update
                ? current != null && current.revision().equals(update.expected())
                : (current == null) == (write instanceof Write.Create);
    }

    private Optional<String> rejection(Write write, StoredObject current) {
        if (diskLow && write.priority() == Write.Priority.NORMAL) {
            return Optional.of("the disk of the leader's database is nearly full. " + DISK_ADVICE);
        }
        return quota.admit(write, current);
    }
}
