package org.nakhoda.client.informer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nakhoda.client.queue.ObjectName;

/**
 * Groups the objects of each namespace by a set of labels, such as their own or their selector's. A query tests each distinct set once,
 * and decodes no object. Many threads may read while one writes.
 */
final class LabelSetIndex<T> {
    private final Function<T, Map<String, String>> labels;
    private final Map<String, Map<Map<String, String>, Set<ObjectName>>> byNamespace = new ConcurrentHashMap<>();

    /** @param labels may return null for none */
    LabelSetIndex(Function<T, Map<String, String>> labels) {
        this.labels = labels;
    }

    Map<String, String> labelsOf(T object) {
        return Objects.requireNonNullElse(labels.apply(object), Map.of());
    }

    /** An object that changes meanwhile may be named twice. */
    List<ObjectName> names(String namespace, Predicate<Map<String, String>> test) {
        List<ObjectName> found = new ArrayList<>();
        byNamespace.getOrDefault(namespace, Map.of()).forEach((set, names) -> {
            if (test.test(set)) {
                found.addAll(names);
            }
        });
        return found;
    }

    /**
     * @param before null if the object is new
     * @param after null if it is gone
     */
    void change(ObjectName name, T before, T after) {
        Map<String, String> former = before == null ? null : labelsOf(before);
        Map<String, String> now = after == null ? null : labelsOf(after);
        if (Objects.equals(former, now)) {
            return;
        }
        Map<Map<String, String>, Set<ObjectName>> sets =
                byNamespace.computeIfAbsent(name.namespace(), none -> new ConcurrentHashMap<>());
        if (now != null) {
            sets.computeIfAbsent(now, none -> ConcurrentHashMap.newKeySet(1)).add(name);
        }
        if (former != null) {
            sets.computeIfPresent(former, (same, rest) -> {
                rest.remove(name);
                return rest.isEmpty() ? null : rest;
            });
        }
        if (sets.isEmpty()) {
            byNamespace.remove(name.namespace());
        }
    }
}
