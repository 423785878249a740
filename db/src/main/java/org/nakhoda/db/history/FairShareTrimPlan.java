package org.nakhoda.db.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.db.history.EventPartitions.Partition;
import org.nakhoda.db.store.StorageChargeAccount;

/**
 * Which accounts lose their events in which partitions, so that the history fits its size again.
 *
 * <p>All accounts are cut down to a common level, oldest events first. An account below that level loses nothing, however much the
 * others write.
 *
 * @param removed for each of some consecutive partitions, the accounts whose events go; these partitions are merged
 * @param keptBytes what has to be copied
 */
record FairShareTrimPlan(List<Removal> removed, long keptBytes) {
    /** @param bytes by account, without the events that mark a cut */
    record Contents(Partition partition, Map<StorageChargeAccount, Long> bytes) {}

    record Removal(Partition partition, Set<StorageChargeAccount> accounts) {}

    /** The history of Namespace objects tells which team a namespace's past belongs to, so it ends only with everybody's. */
    private static final StorageChargeAccount NAMESPACES =
            StorageChargeAccount.of(GroupResource.core("namespaces"), "");

    /**
     * @param partitions that may be trimmed, oldest first
     * @param excess how many bytes have to go
     * @param partitionBytes the usual size of a full partition, which bounds the work of one plan
     * @return empty if copying is not worth it, and the oldest partition should be dropped whole
     */
    static Optional<FairShareTrimPlan> of(List<Contents> partitions, long excess, long partitionBytes) {
        Map<StorageChargeAccount, Long> usage = new HashMap<>();
        partitions.forEach(
                contents -> contents.bytes.forEach((account, bytes) -> usage.merge(account, bytes, Long::sum)));
        long total = usage.values().stream().mapToLong(Long::longValue).sum();
        long target = total - Math.max(excess, partitionBytes);
        // With many equal accounts, a high level takes too little from each partition to be worth a copy.
        for (long level = level(usage.values(), Math.max(target, total / 2)); level > 0; level = level * 3 / 4) {
            Optional<FairShareTrimPlan> plan = at(level, partitions, new HashMap<>(usage), excess, partitionBytes);
            if (plan.isPresent()) {
                return plan;
            }
        }
        return Optional.empty();
    }

    /** The highest level to which the accounts can be cut so that they hold {@code target} bytes together. */
    private static long level(Collection<Long> usage, long target) {
        long left = target;
        int above = usage.size();
        for (long bytes : usage.stream().sorted().toList()) {
            if (bytes > left / above) {
                return left / above;
            }
            left -= bytes;
            above--;
        }
        return 0;
    }

    /** The oldest run of partitions that keeps little enough to be copied at once, and loses a quarter or more. */
    private static Optional<FairShareTrimPlan> at(
            long level,
            List<Contents> partitions,
            Map<StorageChargeAccount, Long> remaining,
            long excess,
            long partitionBytes) {
        List<Removal> run = new ArrayList<>();
        long runKept = 0;
        long runFreed = 0;
        for (Contents contents : partitions) {
            Set<StorageChargeAccount> accounts = new HashSet<>();
            long kept = 0;
            long freed = 0;
            for (Map.Entry<StorageChargeAccount, Long> entry : contents.bytes.entrySet()) {
                long before = remaining.get(entry.getKey());
                remaining.put(entry.getKey(), before - entry.getValue());
                if (before > level && !entry.getKey().equals(NAMESPACES)) {
                    accounts.add(entry.getKey());
                    freed += entry.getValue();
                } else {
                    kept += entry.getValue();
                }
            }
            if (runKept + kept > partitionBytes / 2) {
                if (worthCopying(runKept, runFreed, partitionBytes)) {
                    break;
                }
                run.clear();
                runKept = 0;
                runFreed = 0;
            }
            run.add(new Removal(contents.partition, accounts));
            runKept += kept;
            runFreed += freed;
            if (runFreed >= excess && worthCopying(runKept, runFreed, partitionBytes)) {
                break;
            }
        }
        return worthCopying(runKept, runFreed, partitionBytes)
                ? Optional.of(new FairShareTrimPlan(run, runKept))
                : Optional.empty();
    }

    private static boolean worthCopying(long kept, long freed, long partitionBytes) {
        return freed >= partitionBytes / 8 && freed * 3 >= kept && kept <= 2 * partitionBytes;
    }

    long from() {
        return removed.get(0).partition.from();
    }

    /** Exclusive. */
    long to() {
        return removed.get(removed.size() - 1).partition.to();
    }
}
