package org.nakhoda.node.budget;

import java.util.HashMap;
import java.util.Map;

/**
 * A number of bytes that namespaces share. One namespace gets half at most. The last quarter is kept for namespaces that use little, so
 * that a few large tenants cannot starve the others. Not thread-safe.
 */
public final class NamespaceByteBudget {
    /** A namespace may draw on the reserve up to this fraction of the whole. */
    private static final int SMALL_SHARE = 128;

    private final long capacity;
    private final Map<String, Long> used = new HashMap<>();
    private long total;

    public NamespaceByteBudget(long capacity) {
        this.capacity = capacity;
    }

    /** How many more bytes the namespace may use. */
    public long available(String namespace) {
        long own = used.getOrDefault(namespace, 0L);
        long shared = Math.min(capacity / 2 - own, capacity / 4 * 3 - total);
        long reserved = Math.min(capacity / SMALL_SHARE - own, capacity - total);
        return Math.max(0, Math.max(shared, reserved));
    }

    /** @return false, and nothing is charged, if that is more than is available */
    public boolean tryCharge(String namespace, long bytes) {
        if (bytes > available(namespace)) {
            return false;
        }
        add(namespace, bytes);
        return true;
    }

    public void release(String namespace, long bytes) {
        add(namespace, -bytes);
    }

    private void add(String namespace, long bytes) {
        total += bytes;
        if (used.merge(namespace, bytes, Long::sum) == 0) {
            used.remove(namespace);
        }
    }
}
