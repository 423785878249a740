package org.nakhoda.db.writer;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Tells whether the heap is nearly full of live data, whatever that data is. Only a full collection shows this, for otherwise the old
 * generation may be mostly garbage. With a collector that has no full collections, the answer is always no. Not thread-safe.
 */
final class HeapPressure implements BooleanSupplier {
    private static final double HIGH = 0.8;
    private static final double RELIEVED = 0.7;
    private static final Set<String> FULL_COLLECTORS = Set.of("G1 Old Generation", "PS MarkSweep", "MarkSweepCompact");
    private static final Set<String> OLD_GENERATIONS = Set.of("G1 Old Gen", "PS Old Gen", "Tenured Gen");

    private final LongSupplier fullCollections;
    private final DoubleSupplier oldShare;
    private long seenCollections;
    private boolean high;

    /** @param oldShare what the old generation uses, as a fraction of the maximum heap */
    HeapPressure(LongSupplier fullCollections, DoubleSupplier oldShare) {
        this.fullCollections = fullCollections;
        this.oldShare = oldShare;
        this.seenCollections = fullCollections.getAsLong();
    }

    static HeapPressure ofThisProcess() {
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> FULL_COLLECTORS.contains(collector.getName()))
                .toList();
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> OLD_GENERATIONS.contains(pool.getName()))
                .toList();
        double maxHeap = (double) Runtime.getRuntime().maxMemory();
        return new HeapPressure(
                () -> collectors.stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                        .sum(),
                () -> pools.stream()
                                .mapToLong(pool -> pool.getUsage().getUsed())
                                .sum()
                        / maxHeap);
    }

    @Override
    public boolean getAsBoolean() {
        long collections = fullCollections.getAsLong();
        if (high || collections != seenCollections) {
            high = oldShare.getAsDouble() > (high ? RELIEVED : HIGH);
        }
        seenCollections = collections;
        return high;
    }
}
