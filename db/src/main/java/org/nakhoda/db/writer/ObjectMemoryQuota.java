package org.nakhoda.db.writer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.StorageChargeAccount;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.store.Write;

/**
 * Bounds the memory of current objects, which every master holds on its heap. For the writer's thread.
 *
 * <p>An {@link StorageChargeAccount} may grow to {@value #SHARE} times what is still free. A single namespace can thus use most of the limit,
 * but the largest accounts are stopped first, and small ones go on working.
 *
 * <p>Decoded copies count too. Controllers cache objects compressed and decode one namespace at a time, so each account has an
 * allowance for the decoded copies of its ordinary objects. What exceeds the allowance, and what makes one object larger than
 * ordinary, is charged in full.
 */
final class ObjectMemoryQuota {
    private static final int SHARE = 8;

    /** The decoded size of a pod with a few containers. */
    private static final long ORDINARY_CACHE_BYTES = 32 << 10;

    /** An object's entries in the indexes of caches and in the garbage collector's graph. */
    private static final long INDEX_BYTES = 700;

    /**
     * @param full bytes that are always charged
     * @param ordinary bytes that are charged beyond the allowance
     */
    private record Usage(long full, long ordinary) {
        static final Usage NONE = new Usage(0, 0);

        static Usage of(StoredObject object) {
            // without the digits of the revision, which a document lacks
            return object == null
                    ? NONE
                    : of(object.heapBytes() - object.revision().toString().length(), object.cacheBytes());
        }

        static Usage of(long heapBytes, long cacheBytes) {
            long ordinary = Math.min(cacheBytes, ORDINARY_CACHE_BYTES);
            return new Usage(heapBytes + INDEX_BYTES + cacheBytes - ordinary, ordinary);
        }

        Usage plus(Usage other) {
            return new Usage(full + other.full, ordinary + other.ordinary);
        }

        Usage minus(Usage other) {
            return new Usage(full - other.full, ordinary - other.ordinary);
        }
    }

    private long limit;
    private final long allowance;
    private final Map<StorageChargeAccount, Usage> used = new HashMap<>();
    private long total;

    /** What the writes admitted for the batch under way will add. */
    private final Map<StorageChargeAccount, Usage> admitted = new HashMap<>();

    private long admittedTotal;

    ObjectMemoryQuota(long limit) {
        this.limit = limit;
        this.allowance = limit / 8;
    }

    /** Leaves the allowance, and so every charge, as it is. */
    void setLimit(long bytes) {
        limit = bytes;
    }

    void recount(ClusterStateSnapshot state) {
        used.clear();
        total = 0;
        for (GroupResource resource : state.sizes().keySet()) {
            state.list(resource, "").forEach(object -> add(object.key(), Usage.of(object)));
        }
    }

    void beginBatch() {
        admitted.clear();
        admittedTotal = 0;
    }

    /**
     * @param current what the write replaces; null for a creation
     * @return why the write is rejected; empty if it is admitted
     */
    Optional<String> admit(Write write, StoredObject current) {
        StorageChargeAccount account = StorageChargeAccount.of(write.key());
        Usage change = Usage.of(write.document().heapBytes(), write.document().cacheBytes())
                .minus(Usage.of(current));
        Usage before = used.getOrDefault(account, Usage.NONE).plus(admitted.getOrDefault(account, Usage.NONE));
        long own = charge(before);
        long growth = charge(before.plus(change)) - own;
        if (growth <= 0 || write.priority() == Write.Priority.DELETION) {
            return Optional.empty();
        }
        long free = limit - total - admittedTotal - growth;
        long reserve = write.priority() == Write.Priority.ESSENTIAL ? limit / 10 : 0;
        if (own + growth > SHARE * (free + reserve)) {
            return Optional.of("the masters' memory for objects is nearly full: " + account + " uses " + (own >> 20)
                    + " MiB, and all objects " + ((total + admittedTotal) >> 20) + " of " + (limit >> 20)
                    + " MiB. Delete objects, or ask the administrator to raise master-heap");
        }
        admitted.merge(account, change, Usage::plus);
        admittedTotal += growth;
        return Optional.empty();
    }

    void committed(List<StoreEvent> events) {
        for (StoreEvent event : events) {
            Usage after = event.type() == StoreEvent.Type.DELETED ? Usage.NONE : Usage.of(event.object());
            add(event.object().key(), after.minus(Usage.of(event.previous())));
        }
    }

    private void add(ResourceKey key, Usage change) {
        StorageChargeAccount account = StorageChargeAccount.of(key);
        Usage before = used.getOrDefault(account, Usage.NONE);
        Usage after = before.plus(change);
        total += charge(after) - charge(before);
        if (after.equals(Usage.NONE)) {
            used.remove(account);
        } else {
            used.put(account, after);
        }
    }

    private long charge(Usage usage) {
        return usage.full() + Math.max(0, usage.ordinary() - allowance);
    }

    long total() {
        return total;
    }
}
