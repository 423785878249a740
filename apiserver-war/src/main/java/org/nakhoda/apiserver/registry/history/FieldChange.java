package org.nakhoda.apiserver.registry.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * One field in which two states of an object differ.
 *
 * @param path such as {@code spec.containers[web].image} or {@code metadata.labels["app.kubernetes.io/name"]}
 * @param before a missing node if the field was not there
 * @param after a missing node if it is not there any more
 */
record FieldChange(String path, JsonNode before, JsonNode after) {
    /** What the server changes with every write, and nobody asks about. */
    private static final Set<String> BOOKKEEPING =
            Set.of("metadata.resourceVersion", "metadata.generation", "metadata.managedFields");

    /** By which the entries of Kubernetes' lists are known. */
    private static final List<String> ENTRY_NAMES = List.of("name", "type");

    /** Below a longer path a value is shown whole: paths must not outgrow their object. */
    private static final int LONGEST_PATH = 400;

    /** Beyond so many changes, or entries of one value, values are shown whole: each change has a path of its own. */
    private static final int MOST_CHANGES = 10_000;

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_-]+");

    /** In the order of the later state's fields. Either state may be a missing node. */
    static List<FieldChange> between(JsonNode before, JsonNode after) {
        List<FieldChange> changes = new ArrayList<>();
        compare("", before, after, changes);
        return changes;
    }

    boolean ofStatus() {
        return path.equals("status") || path.startsWith("status.") || path.startsWith("status[");
    }

    private static void compare(String path, JsonNode before, JsonNode after, List<FieldChange> changes) {
        if (BOOKKEEPING.contains(path) || before.equals(after)) {
            return;
        }
        boolean descends = path.length() < LONGEST_PATH
                && changes.size() < MOST_CHANGES
                && before.size() + after.size() < MOST_CHANGES;
        if (descends && hasFields(before, after) && hasFields(after, before)) {
            Set<String> names = new LinkedHashSet<>(after.propertyNames());
            names.addAll(before.propertyNames());
            for (String name : names) {
                if (!before.path(name).equals(after.path(name))) {
                    compare(child(path, name), before.path(name), after.path(name), changes);
                }
            }
        } else if (!(descends && before.isArray() && after.isArray() && byEntry(path, before, after, changes))
                && !Json.equal(before, after)) {
            changes.add(new FieldChange(path, before, after));
        }
    }

    private static boolean hasFields(JsonNode one, JsonNode other) {
        return one.isObject() || one.isMissingNode() && !other.isEmpty();
    }

    private static String child(String path, String name) {
        if (!PLAIN.matcher(name).matches()) {
            return path + "[" + Json.mapper().writeValueAsString(name) + "]";
        }
        return path.isEmpty() ? name : path + "." + name;
    }

    /** @return false if the lists cannot be compared entry by entry */
    private static boolean byEntry(String path, JsonNode before, JsonNode after, List<FieldChange> changes) {
        for (String field : ENTRY_NAMES) {
            Map<String, JsonNode> earlier = named(before, field);
            Map<String, JsonNode> later = named(after, field);
            if (earlier.size() == before.size() && later.size() == after.size()) {
                return byName(path, earlier, later, changes);
            }
        }
        if (before.size() != after.size() || !after.path(0).isObject()) {
            return false;
        }
        for (int i = 0; i < after.size(); i++) {
            compare(path + "[" + i + "]", before.get(i), after.get(i), changes);
        }
        return true;
    }

    /** @return false if the same entries stand in another order, which is a change of the whole list */
    private static boolean byName(
            String path, Map<String, JsonNode> earlier, Map<String, JsonNode> later, List<FieldChange> changes) {
        if (earlier.equals(later)) {
            return false;
        }
        Set<String> names = new LinkedHashSet<>(later.keySet());
        names.addAll(earlier.keySet());
        for (String name : names) {
            JsonNode before = earlier.getOrDefault(name, MissingNode.getInstance());
            JsonNode after = later.getOrDefault(name, MissingNode.getInstance());
            if (before.isMissingNode() || after.isMissingNode()) {
                changes.add(new FieldChange(path + "[" + name + "]", before, after));
            } else {
                compare(path + "[" + name + "]", before, after, changes);
            }
        }
        return true;
    }

    private static Map<String, JsonNode> named(JsonNode list, String field) {
        Map<String, JsonNode> named = new LinkedHashMap<>();
        for (JsonNode entry : list) {
            if (entry.path(field).isString()) {
                named.put(entry.path(field).asString(), entry);
            }
        }
        return named;
    }
}
