package org.nakhoda.client.pod;

import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Which nodes a pod's selector and affinity let it run on, by Kubernetes' "Assigning Pods to Nodes". */
public final class RequiredNodeAffinity {
    private RequiredNodeAffinity() {}

    public static Optional<NodeAffinity> affinity(PodSpec spec) {
        return Optional.ofNullable(spec.getAffinity()).map(affinity -> affinity.getNodeAffinity());
    }

    /** The terms of which one has to match; empty if any node will do. */
    public static Optional<NodeSelector> required(PodSpec spec) {
        return affinity(spec).map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution);
    }

    /** Whether a pod may run on the node with this name and these labels. */
    public static boolean allows(PodSpec spec, String node, Map<String, String> labels) {
        Map<String, String> selector = spec.getNodeSelector();
        return (selector == null || labels.entrySet().containsAll(selector.entrySet()))
                && required(spec)
                        .filter(required ->
                                required.getNodeSelectorTerms().stream().noneMatch(term -> matches(term, node, labels)))
                        .isEmpty();
    }

    /** All requirements of a term have to hold; an empty term matches nothing. */
    public static boolean matches(NodeSelectorTerm term, String node, Map<String, String> labels) {
        List<NodeSelectorRequirement> expressions = orEmpty(term.getMatchExpressions());
        List<NodeSelectorRequirement> fields = orEmpty(term.getMatchFields());
        if (expressions.isEmpty() && fields.isEmpty()) {
            return false;
        }
        return expressions.stream().allMatch(r -> matches(r, labels.get(r.getKey())))
                && fields.stream().allMatch(r -> "metadata.name".equals(r.getKey()) && matches(r, node));
    }

    /** @param value the label's value, or null if the node has no such label */
    private static boolean matches(NodeSelectorRequirement requirement, String value) {
        List<String> values = requirement.getValues() == null ? List.of() : requirement.getValues();
        return switch (requirement.getOperator()) {
            case "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt" -> compare(value, values) > 0;
            case "Lt" -> compare(value, values) < 0;
            default -> false;
        };
    }

    /** The sign of value minus bound, or 0 (which satisfies neither Gt nor Lt) where either is not an integer. */
    private static int compare(String value, List<String> bound) {
        if (value == null || bound.size() != 1) {
            return 0;
        }
        try {
            return Long.compare(Long.parseLong(value), Long.parseLong(bound.get(0)));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static List<NodeSelectorRequirement> orEmpty(List<NodeSelectorRequirement> requirements) {
        return requirements == null ? List.of() : requirements;
    }
}
