package org.nakhoda.client.informer;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.nakhoda.client.queue.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The names of objects by a value that they have. Many threads may read while one writes. */
final class CacheIndex<T extends HasMetadata> {
    private static final Logger LOG = LoggerFactory.getLogger(CacheIndex.class);

    private final Function<T, List<String>> values;
    private final Map<String, Set<ObjectName>> names = new ConcurrentHashMap<>();

    CacheIndex(Function<T, List<String>> values) {
        this.values = values;
    }

    /** Whether an object is to be found under this value. */
    boolean has(T object, String value) {
        return valuesOf(object).contains(value);
    }

    /** An object on which the function fails is left out, so that one tenant's object cannot stop the informer of all. */
    private List<String> valuesOf(T object) {
        try {
            return values.apply(object);
        } catch (RuntimeException e) {
            LOG.error("Failed to index {} {}", object.getKind(), ObjectName.of(object), e);
            return List.of();
        }
    }

    Set<ObjectName> names(String value) {
        return names.getOrDefault(value, Set.of());
    }

    /**
     * @param before the former state; null if there was none
     * @param after the new state; null if the object is gone
     */
    void change(ObjectName name, T before, T after) {
        List<String> former = before == null ? List.of() : valuesOf(before);
        List<String> now = after == null ? List.of() : valuesOf(after);
        if (former.equals(now)) {
            return;
        }
        for (String value : now) {
            if (!former.contains(value)) {
                names.computeIfAbsent(value, none -> ConcurrentHashMap.newKeySet())
                        .add(name);
            }
        }
        for (String value : former) {
            if (!now.contains(value)) {
                names.computeIfPresent(value, (same, rest) -> {
                    rest.remove(name);
                    return rest.isEmpty() ? null : rest;
                });
            }
        }
    }
}
