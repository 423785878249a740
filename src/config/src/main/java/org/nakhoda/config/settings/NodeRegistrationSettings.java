package org.nakhoda.config.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.NodeOwnedLabels;

/** What an agent gives its Node beyond the standard labels. Whatever the API would reject is rejected here, before the start. */
public record NodeRegistrationSettings(
        Map<String, String> labels, List<Taint> taints, boolean externalCloudProvider, String providerId) {
    private static final Pattern TAINT =
            Pattern.compile("([^=:]+)(?:=([^=:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)");

    /** @param value may be empty */
    public record Taint(String key, String value, String effect) {
        /** As {@code kubectl taint} takes it. */
        @Override
        public String toString() {
            return key + (value.isEmpty() ? "" : "=" + value) + ":" + effect;
        }
    }

    static NodeRegistrationSettings read(SettingsReader reader, List<String> faults) {
        return new NodeRegistrationSettings(
                labels(reader.items(Setting.NODE_LABELS), faults),
                taints(reader.items(Setting.NODE_TAINTS), faults),
                reader.oneOf(Setting.CLOUD_PROVIDER, Set.of("none", "external")).equals("external"),
                reader.text(Setting.PROVIDER_ID));
    }

    private static Map<String, String> labels(List<String> items, List<String> faults) {
        Map<String, String> labels = new TreeMap<>();
        for (String item : items) {
            String[] sides = item.split("=", 2);
            if (sides.length < 2 || !isLabel(sides[0], sides[1])) {
                faults.add("node-labels: \"" + item + "\" is not a valid label KEY=VALUE, such as disk=ssd");
            } else if (!NodeOwnedLabels.isAllowed(sides[0])) {
                faults.add("node-labels: a node may not set " + sides[0]
                        + " on itself; set it with `kubectl label node NAME " + item + "`");
            } else if (labels.put(sides[0], sides[1]) != null) {
                faults.add("node-labels: " + sides[0] + " is given twice");
            }
        }
        return Collections.unmodifiableMap(labels);
    }

    private static List<Taint> taints(List<String> items, List<String> faults) {
        List<Taint> taints = new ArrayList<>();
        for (String item : items) {
            Matcher parts = TAINT.matcher(item);
            String value = parts.matches() && parts.group(2) != null ? parts.group(2) : "";
            if (!parts.matches() || !isLabel(parts.group(1), value)) {
                faults.add("node-taints: \"" + item + "\" is not KEY=VALUE:EFFECT or KEY:EFFECT with the effect"
                        + " NoSchedule, PreferNoSchedule or NoExecute");
                continue;
            }
            Taint taint = new Taint(parts.group(1), value, parts.group(3));
            if (taints.stream().anyMatch(other -> other.key.equals(taint.key) && other.effect.equals(taint.effect))) {
                faults.add("node-taints: " + taint.key + " is given twice with the effect " + taint.effect);
            }
            taints.add(taint);
        }
        return List.copyOf(taints);
    }

    private static boolean isLabel(String key, String value) {
        return NameValidation.qualified(key) == null && NameValidation.labelValue(value) == null;
    }
}
