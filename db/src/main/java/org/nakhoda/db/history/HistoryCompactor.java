package org.nakhoda.db.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.history.EventPartitions.Partition;
import org.nakhoda.db.store.StoreEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the history within its age and its size. For the writer's thread, between two batches, but for {@link #usage}.
 *
 * <p>A partition is closed when it has a 32nd of the size, however few events that are. The newer half of the size is never
 * trimmed: watches resume from it, and a backup can be restored to any moment in it. The older half loses its heartbeats
 * ({@link HeartbeatThinning}), and is then shared fairly: the accounts that hold most of it lose their oldest events first ({@link FairShareTrimPlan}).
 */
public final class HistoryCompactor {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryCompactor.class);
    private static final long SMALLEST_PARTITION = 256 << 10;

    /** Bounds how long writes wait while one is copied. */
    private static final long LARGEST_PARTITION = 64 << 20;

    /** How long one run goes on before writes have their turn, unless the history is far too large. */
    private static final Duration TURN = Duration.ofMillis(100);

    private final EventPartitions partitions;
    private final HistoryRetention retention;
    private final long partitionBytes;
    private final Map<Partition, FairShareTrimPlan.Contents> measured = new HashMap<>();
    private final HeartbeatThinning heartbeats;
    private long writtenSinceRun;

    /** The size that the history had when the disk became nearly full, and does not outgrow until there is room. */
    private long frozenSize = Long.MAX_VALUE;

    private volatile Usage usage = Usage.NONE;

    public HistoryCompactor(EventPartitions partitions, HistoryRetention retention) {
        this.partitions = partitions;
        this.retention = retention;
        this.partitionBytes = Math.max(SMALLEST_PARTITION, Math.min(LARGEST_PARTITION, retention.bytes() / 32));
        this.heartbeats = new HeartbeatThinning(partitionBytes);
    }

    /** @param bytes on disk at the last run */
    public record Usage(long bytes, long trims) {
        public static final Usage NONE = new Usage(0, 0);
    }

    public Usage usage() {
        return usage;
    }

    public void written(List<StoreEvent> events) {
        for (StoreEvent event : events) {
            writtenSinceRun += event.object().heapBytes();
        }
    }

    /** Whether so much has been written that the next {@link #run} should not wait for its time. */
    public boolean due() {
        return writtenSinceRun >= partitionBytes / 4;
    }

    /** @param compactTo is told a revision before any event up to it is removed */
    public void run(Connection connection, long epoch, Revision newest, boolean diskLow, Consumer<Revision> compactTo)
            throws SQLException {
        writtenSinceRun = 0;
        Optional<Revision> expired = partitions.expired(connection, newest, retention);
        if (expired.isPresent()) {
            compactTo.accept(expired.get());
            partitions.dropTo(connection, expired.get());
        }
        Map<String, Long> sizes = sizes(connection);
        for (Partition partition : partitions.all()) {
            if (partition.from() <= newest.value()
                    && newest.value() < partition.to()
                    && sizes.getOrDefault(partition.table(), 0L) >= partitionBytes) {
                partitions.closeAfter(connection, epoch, partition, newest);
            }
        }
        frozenSize = diskLow ? Math.min(frozenSize, usage.bytes + partitionBytes) : Long.MAX_VALUE;
        long limit = Math.min(retention.bytes(), frozenSize);
        long begun = System.nanoTime();
        while (usage.bytes > limit / 2
                && (usage.bytes > limit + 2 * partitionBytes || System.nanoTime() - begun < TURN.toNanos())
                && step(connection, epoch, older(sizes, newest, limit), usage.bytes - limit, compactTo)) {
            sizes = sizes(connection);
        }
        measured.keySet().retainAll(Set.copyOf(partitions.all()));
        partitions.indexOne(connection);
    }

    private Map<String, Long> sizes(Connection connection) throws SQLException {
        Map<String, Long> sizes = EventPartitions.sizes(connection);
        usage = new Usage(sizes.values().stream().mapToLong(Long::longValue).sum(), usage.trims);
        return sizes;
    }

    /** The partitions that reach beyond the newer half of the size, oldest first. The newest event always stays. */
    private List<Partition> older(Map<String, Long> sizes, Revision newest, long limit) {
        List<Partition> older = new ArrayList<>();
        long bytes = usage.bytes;
        for (Partition partition : partitions.all()) {
            if (bytes > limit / 2 && partition.to() <= newest.value()) {
                older.add(partition);
            }
            bytes -= sizes.getOrDefault(partition.table(), 0L);
        }
        return older;
    }

    /** Measures one partition, or makes room once. Returns false if there is nothing to do. */
    private boolean step(
            Connection connection, long epoch, List<Partition> older, long excess, Consumer<Revision> compactTo)
            throws SQLException {
        if (heartbeats.step(connection, epoch, partitions, older, compactTo)) {
            return true;
        }
        List<FairShareTrimPlan.Contents> contents = new ArrayList<>();
        for (Partition partition : older) {
            if (!measured.containsKey(partition)) {
                measured.put(partition, PartitionTrim.measure(connection, partition));
                return true;
            }
            contents.add(measured.get(partition));
        }
        if (excess <= 0 || older.isEmpty()) {
            return false;
        }
        // A short run of partitions may hold nothing but the events that have to stay as cuts; then a longer one is
        // tried.
        for (long wanted = Math.max(excess, partitionBytes / 2); wanted < 2 * usage.bytes; wanted *= 2) {
            Optional<FairShareTrimPlan> plan = FairShareTrimPlan.of(contents, wanted, partitionBytes)
                    .filter(found ->
                            found.keptBytes() > 0 || found.from() > older.get(0).from());
            if (plan.isEmpty()) {
                break;
            }
            if (trim(connection, epoch, plan.get(), compactTo)) {
                return true;
            }
        }

        Revision upTo = new Revision(older.get(0).to() - 1);
        compactTo.accept(upTo);
        partitions.dropTo(connection, upTo);
        return true;
    }

    private boolean trim(Connection connection, long epoch, FairShareTrimPlan plan, Consumer<Revision> compactTo)
            throws SQLException {
        compactTo.accept(new Revision(plan.to() - 1));
        plan.removed().forEach(removal -> measured.remove(removal.partition()));
        if (!PartitionTrim.run(connection, epoch, partitions, plan)) {
            return false;
        }
        usage = new Usage(usage.bytes, usage.trims + 1);
        LOG.info(
                "History exceeds history-size: removed events before revision {} of {}",
                plan.to(),
                plan.removed().stream()
                        .flatMap(removal -> removal.accounts().stream())
                        .distinct()
                        .limit(10)
                        .toList());
        return true;
    }
}
