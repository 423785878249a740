package org.nakhoda.it.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A field of an object, or an element of a list.
 *
 * @param steps names and positions, from the object down; never empty
 */
record FieldLocation(List<Object> steps) {
    FieldLocation {
        steps = List.copyOf(steps);
    }

    /** Every place in an object; the outer ones first. */
    static List<FieldLocation> in(ObjectNode object) {
        List<FieldLocation> places = new ArrayList<>();
        collect(object, List.of(), places);
        return places;
    }

    private static void collect(JsonNode node, List<Object> above, List<FieldLocation> places) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                add(field.getKey(), field.getValue(), above, places);
            }
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                add(i, node.get(i), above, places);
            }
        }
    }

    private static void add(Object step, JsonNode value, List<Object> above, List<FieldLocation> places) {
        List<Object> steps = new ArrayList<>(above);
        steps.add(step);
        places.add(new FieldLocation(steps));
        collect(value, steps, places);
    }

    JsonNode of(JsonNode object) {
        JsonNode node = object;
        for (Object step : steps) {
            node = step instanceof Integer index ? node.path(index) : node.path((String) step);
        }
        return node;
    }

    private Object last() {
        return steps.get(steps.size() - 1);
    }

    /** The object with another value here; without one if {@code value} is null. */
    ObjectNode changed(ObjectNode object, JsonNode value) {
        ObjectNode copy = object.deepCopy();
        JsonNode holder = steps.size() == 1 ? copy : new FieldLocation(steps.subList(0, steps.size() - 1)).of(copy);
        if (holder instanceof ObjectNode fields) {
            if (value == null) {
                fields.remove((String) last());
            } else {
                fields.set((String) last(), value);
            }
        } else if (value == null) {
            ((ArrayNode) holder).remove((int) (Integer) last());
        } else {
            ((ArrayNode) holder).set((Integer) last(), value);
        }
        return copy;
    }

    /** Whether a merge patch can name the place: it replaces lists as a whole. */
    boolean isInLists() {
        return steps.stream().anyMatch(Integer.class::isInstance);
    }

    /** Whether it says which object is meant. */
    boolean isIdentity() {
        return List.of("apiVersion", "kind", "metadata.name").contains(toString());
    }

    /** Tells elements of lists apart, beside {@link #toString}; empty outside of them. */
    String position() {
        StringBuilder text = new StringBuilder();
        steps.stream().filter(Integer.class::isInstance).forEach(step -> text.append(" #")
                .append(step));
        return text.toString();
    }

    /** An object with this value and nothing else, as merge patches have it. */
    ObjectNode alone(JsonNode value) {
        ObjectNode root = Json.object();
        ObjectNode holder = root;
        for (Object step : steps.subList(0, steps.size() - 1)) {
            holder = holder.putObject((String) step);
        }
        holder.set((String) last(), value);
        return root;
    }

    /** {@code /spec/containers/0/image}. */
    String pointer() {
        StringBuilder text = new StringBuilder();
        for (Object step : steps) {
            text.append('/').append(step.toString().replace("~", "~0").replace("/", "~1"));
        }
        return text.toString();
    }

    /** {@code spec.containers.image}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        steps.stream().filter(String.class::isInstance).forEach(step -> text.append(text.isEmpty() ? "" : ".")
                .append(step));
        return text.toString();
    }
}
