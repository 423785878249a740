package org.nakhoda.api.core;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code matchLabelKeys} and {@code mismatchLabelKeys} become part of their selectors when a pod is made, with the values that its
 * labels have then: so a Deployment's pods can mean those of their own revision.
 */
final class MatchLabelKeysMerger {
    private MatchLabelKeysMerger() {}

    static void merge(ObjectNode pod) {
        JsonNode labels = pod.path("metadata").path("labels");
        JsonNode spec = pod.path("spec");
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            JsonNode affinity = spec.path("affinity").path(kind);
            affinity.path("requiredDuringSchedulingIgnoredDuringExecution").forEach(term -> merge(term, labels));
            affinity.path("preferredDuringSchedulingIgnoredDuringExecution")
                    .forEach(one -> merge(one.path("podAffinityTerm"), labels));
        }
        spec.path("topologySpreadConstraints").forEach(constraint -> merge(constraint, labels));
    }

    private static void merge(JsonNode term, JsonNode labels) {
        if (term.path("labelSelector") instanceof ObjectNode selector) {
            add(term.path("matchLabelKeys"), "In", labels, selector);
            add(term.path("mismatchLabelKeys"), "NotIn", labels, selector);
        }
    }

    private static void add(JsonNode keys, String operator, JsonNode labels, ObjectNode selector) {
        for (JsonNode key : keys) {
            JsonNode value = labels.path(key.asString(""));
            if (value.isString()) {
                ObjectNode expression = Json.object().put("key", key.asString()).put("operator", operator);
                expression.putArray("values").add(value);
                ArrayNode expressions = JsonTreeAccessors.list(selector, "matchExpressions");
                // a pod that is made of another's manifest has it already
                if (expressions.valueStream().noneMatch(expression::equals)) {
                    expressions.add(expression);
                }
            }
        }
    }
}
