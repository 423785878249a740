package org.nakhoda.node.policy;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Keeps equal values once: the pods of a workload have the same labels and ports, and most of what is known of a hundred
 * thousand pods are these. For one thread at a time.
 */
final class ValueInterner {
    private final Map<Object, WeakReference<Object>> values = new WeakHashMap<>();

    /** @return an equal value, the same each time as long as somebody has it; values do not change */
    @SuppressWarnings("unchecked") // equal values of these types are of one type
    <T> T one(T value) {
        WeakReference<Object> known = values.get(value);
        Object first = known == null ? null : known.get();
        if (first != null) {
            return (T) first;
        }
        values.put(value, new WeakReference<>(value));
        return value;
    }
}
