package org.nakhoda.api.pod;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;

/** A terminated container that its restart policy and rules do not restart must stay terminated in the pod's status. */
public final class TerminatedContainerStatusRule {
    private static final String EPHEMERAL = "ephemeralContainerStatuses";
    private static final List<String> LISTS = List.of("containerStatuses", "initContainerStatuses", EPHEMERAL);

    private TerminatedContainerStatusRule() {}

    /**
     * An entry of a new status that violates the rule.
     *
     * @param list the field of the status that holds the entry
     * @param terminated the container's entry in the old status
     */
    public record Reversal(String list, int index, JsonNode terminated) {}

    public static List<Reversal> reversals(JsonNode pod, JsonNode old) {
        List<Reversal> reversals = new ArrayList<>();
        for (String list : LISTS) {
            Map<String, JsonNode> finished = finished(old, list);
            JsonNode statuses = pod.path("status").path(list);
            for (int i = 0; i < statuses.size() && !finished.isEmpty(); i++) {
                JsonNode before = finished.get(JsonTreeAccessors.text(statuses.get(i), "name"));
                if (before != null && !termination(statuses.get(i)).isObject()) {
                    reversals.add(new Reversal(list, i, before));
                }
            }
        }
        return reversals;
    }

    /** The statuses of the containers that have terminated and will not be restarted, by name. */
    private static Map<String, JsonNode> finished(JsonNode pod, String list) {
        Map<String, JsonNode> finished = new HashMap<>();
        for (JsonNode status : pod.path("status").path(list)) {
            if (termination(status).isObject()) {
                finished.put(JsonTreeAccessors.text(status, "name"), status);
            }
        }
        if (finished.isEmpty() || list.equals(EPHEMERAL)) {
            return finished;
        }
        JsonNode spec = pod.path("spec");
        if (mayRestartAll(spec.path("containers")) || mayRestartAll(spec.path("initContainers"))) {
            return Map.of();
        }
        for (JsonNode container : spec.path(list.startsWith("init") ? "initContainers" : "containers")) {
            finished.computeIfPresent(
                    JsonTreeAccessors.text(container, "name"),
                    (name, status) ->
                            restarts(spec, container, JsonTreeAccessors.number(termination(status), "exitCode", 0))
                                    ? null
                                    : status);
        }
        return finished;
    }

    private static JsonNode termination(JsonNode status) {
        return status.path("state").path("terminated");
    }

    private static boolean mayRestartAll(JsonNode containers) {
        return containers
                .valueStream()
                .flatMap(container -> container.path("restartPolicyRules").valueStream())
                .anyMatch(rule -> JsonTreeAccessors.text(rule, "action").equals("RestartAllContainers"));
    }

    private static boolean restarts(JsonNode spec, JsonNode container, long exitCode) {
        for (JsonNode rule : container.path("restartPolicyRules")) {
            JsonNode codes = rule.path("exitCodes");
            boolean listed = codes.path("values").valueStream().anyMatch(code -> code.asLong(0) == exitCode);
            if (JsonTreeAccessors.text(codes, "operator").equals(listed ? "In" : "NotIn")) {
                return true;
            }
        }
        return switch (JsonTreeAccessors.text(container.has("restartPolicy") ? container : spec, "restartPolicy")) {
            case "Never" -> false;
            case "OnFailure" -> exitCode != 0;
            default -> true;
        };
    }
}
