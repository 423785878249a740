package org.nakhoda.apiserver.admission;

import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.api.validation.NodeOwnedLabels;
import tools.jackson.databind.JsonNode;

/** Finds the label changes that a node may not make to itself. */
final class NodeLabelRestriction {
    private NodeLabelRestriction() {}

    /** The labels that differ and may not be touched by the node. */
    static Set<String> forbidden(JsonNode labels, JsonNode before) {
        Set<String> forbidden = new TreeSet<>();
        labels.properties().forEach(label -> note(label.getKey(), labels, before, forbidden));
        before.properties().forEach(label -> note(label.getKey(), labels, before, forbidden));
        return forbidden;
    }

    private static void note(String label, JsonNode labels, JsonNode before, Set<String> forbidden) {
        if (!labels.path(label).equals(before.path(label)) && !NodeOwnedLabels.isAllowed(label)) {
            forbidden.add(label);
        }
    }
}
