package org.nakhoda.api.json;

import java.util.ArrayList;
import java.util.List;

/** Where a reader is in a document, such as {@code spec.containers[0].image}. */
final class YamlPath {
    /** Names of fields, and positions in lists. */
    private final List<Object> steps = new ArrayList<>();

    void enter(Object step) {
        steps.add(step);
    }

    void leave() {
        steps.remove(steps.size() - 1);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Object step : steps) {
            if (step instanceof Integer) {
                text.append('[').append(step).append(']');
            } else {
                text.append(text.isEmpty() ? "" : ".").append(step);
            }
        }
        return text.toString();
    }
}
