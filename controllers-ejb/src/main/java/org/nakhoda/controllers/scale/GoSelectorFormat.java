package org.nakhoda.controllers.scale;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Selectors as Kubernetes writes them in some of its messages, which people search for and tools compare. */
public final class GoSelectorFormat {
    private GoSelectorFormat() {}

    /** @param selector may be null */
    public static String of(LabelSelector selector) {
        if (selector == null) {
            return "nil";
        }
        Map<String, String> labels = selector.getMatchLabels() == null ? Map.of() : selector.getMatchLabels();
        return "&LabelSelector{MatchLabels:map[string]string{"
                + new TreeMap<>(labels)
                        .entrySet().stream()
                                .map(label -> label.getKey() + ": " + label.getValue() + ",")
                                .collect(Collectors.joining())
                + "},MatchExpressions:[]LabelSelectorRequirement{"
                + selector.getMatchExpressions().stream()
                        .map(GoSelectorFormat::of)
                        .collect(Collectors.joining())
                + "},}";
    }

    private static String of(LabelSelectorRequirement requirement) {
        return "LabelSelectorRequirement{Key:" + requirement.getKey() + ",Operator:" + requirement.getOperator()
                + ",Values:[" + String.join(" ", requirement.getValues()) + "],},";
    }
}
