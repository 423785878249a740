package org.nakhoda.db.writer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.db.memory.ClusterState;
import org.nakhoda.db.store.Account;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.Write;

/**
 * Bounds the memory of current objects, which every master holds on its heap. For the writer's thread.
 *
 * <p>An {@link Account} may grow to {@value #SHARE} times what is still free. A single namespace can thus use most of the limit,
 * but the largest accounts are stopped first, and small ones go on working.
 */
final class ObjectQuota {
    private static final int SHARE = 8;

    private final long limit;
    private final Map<Account, Long> used = new HashMap<>();
    private long total;

    /** What the writes admitted for the batch under way will add. */
    private final Map<Account, Long> admitted = new HashMap<>();

    private long admittedTotal;

    ObjectQuota(long limit) {
        this.limit = limit;
    }

    void recount(ClusterState state) {
        used.clear();
        total = 0;
        for (GroupResource resource : state.sizes().keySet()) {
            state.list(resource, "").forEach(object -> add(object.key(), object.heapBytes()));
        }
    }

    void beginBatch() {
        admitted.clear();
        admittedTotal = 0;
    }

    /**
     * @param growth in bytes
     * @return why the write is rejected; empty if it is admitted
     */
    Optional<String> admit(Write write, long growth) {
        if (growth <= 0 || write.priority() == Write.Priority.DELETION) {
            return Optional.empty();
        }
        Account account = Account.of(write.key());
        long own = used.getOrDefault(account, 0L) + admitted.getOrDefault(account, 0L);
        long free = limit - total - admittedTotal - growth;
        long reserve = write.priority() == Write.Priority.ESSENTIAL ? limit / 10 : 0;
        if (own + growth > SHARE * (free + reserve)) {
            return Optional.of("the masters' memory for objects is nearly full: " + account + " uses " + (own >> 20)
                    + " MiB, and all objects " + ((total + admittedTotal) >> 20) + " of " + (limit >> 20)
                    + " MiB. Delete objects, or ask the administrator to raise master-heap");
        }
        admitted.merge(account, growth, Long::sum);
        admittedTotal += growth;
        return Optional.empty();
    }

    void committed(List<StoreEvent> events) {
        for (StoreEvent event : events) {
            long after =
                    event.type() == StoreEvent.Type.DELETED ? 0 : event.object().heapBytes();
            add(
                    event.object().key(),
                    after - (event.previous() == null ? 0 : event.previous().heapBytes()));
        }
    }

    private void add(ResourceKey key, long bytes) {
        total += bytes;
        used.merge(Account.of(key), bytes, (a, b) -> a + b == 0 ? null : a + b);
    }

    long total() {
        return total;
    }
}
