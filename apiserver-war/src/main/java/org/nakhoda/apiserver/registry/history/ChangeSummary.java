package org.nakhoda.apiserver.registry.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.db.store.HistoryEntry;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.StoreEvent;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A description of a write for people, derived from the states before and after it. Only paths are told of what changed, never values.
 *
 * @param object what it happened to: a reference with apiVersion, kind, name, namespace and uid
 * @param fields the paths of what changed
 */
record ChangeSummary(ChangeType what, JsonNode object, List<String> fields, String note, boolean warning) {
    private static final List<String> CONTAINERS =
            List.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses");

    /** @return empty for a heartbeat, also one that was not marked when it was written */
    static Optional<ChangeSummary> of(HistoryReader.Versions versions) {
        HistoryEntry write = versions.write();
        GroupResource resource = write.key().resource();
        JsonNode after = Json.parseRepeating(versions.after());
        if (resource.equals(WriteOriginIndexer.EVENTS)) {
            return write.type() == StoreEvent.Type.DELETED ? Optional.empty() : Optional.of(event(after));
        }
        ObjectNode object = Json.object()
                .put("apiVersion", after.path("apiVersion").asString(""))
                .put("kind", after.path("kind").asString(""))
                .put("namespace", write.key().namespace())
                .put("name", write.key().name())
                .put("uid", write.uid());
        if (write.type() != StoreEvent.Type.MODIFIED) {
            return Optional.of(new ChangeSummary(ChangeType.OBJECT, object, List.of(), "", false));
        }
        // where the state before is older than the history, nothing is known to have changed
        JsonNode before = versions.before().map(Json::parseRepeating).orElse(after);
        List<FieldChange> changes = FieldChange.between(before, after);
        if (WriteOriginIndexer.isHeartbeat(resource, changes)) {
            return Optional.empty();
        }
        List<String> fields = changes.stream().map(FieldChange::path).toList();
        if (ChangeType.LEADERSHIP.occursIn(resource) && fields.contains("spec.holderIdentity")) {
            String holder = after.at("/spec/holderIdentity").asString("");
            return Optional.of(new ChangeSummary(
                    ChangeType.LEADERSHIP, object, fields, holder.isEmpty() ? "nobody" : holder, false));
        }
        String restarts =
                ChangeType.RESTART.occursIn(resource) ? restarts(before.path("status"), after.path("status")) : "";
        if (!restarts.isEmpty()) {
            return Optional.of(new ChangeSummary(ChangeType.RESTART, object, fields, restarts, false));
        }
        boolean status = !changes.isEmpty() && changes.stream().allMatch(FieldChange::ofStatus);
        return Optional.of(
                new ChangeSummary(status ? ChangeType.STATUS : ChangeType.OBJECT, object, fields, "", false));
    }

    private static ChangeSummary event(JsonNode event) {
        JsonNode about = event.path("involvedObject");
        String reason = event.path("reason").asString("");
        String message = event.path("message").asString("");
        if (reason.equals("LeaderElected") && about.path("kind").asString("").equals("Master")) {
            return new ChangeSummary(
                    ChangeType.LEADERSHIP, about, List.of(), about.path("name").asString(""), false);
        }
        boolean warning = event.path("type").asString("").equals("Warning");
        return new ChangeSummary(ChangeType.EVENT, about, List.of(), reason + ": " + message, warning);
    }

    /** Such as {@code web: OOMKilled, exit code 137}; empty if no container was restarted. */
    private static String restarts(JsonNode before, JsonNode after) {
        List<String> restarts = new ArrayList<>();
        for (String list : CONTAINERS) {
            Map<String, Integer> counts = new HashMap<>();
            before.path(list).forEach(container -> counts.put(name(container), count(container)));
            for (JsonNode container : after.path(list)) {
                if (count(container) > counts.getOrDefault(name(container), 0)) {
                    restarts.add(name(container) + ending(container.at("/lastState/terminated")));
                }
            }
        }
        return String.join("; ", restarts);
    }

    private static String ending(JsonNode terminated) {
        if (terminated.isMissingNode()) {
            return "";
        }
        String reason = terminated.path("reason").asString("");
        return ": " + (reason.isEmpty() ? "" : reason + ", ") + "exit code "
                + terminated.path("exitCode").asInt(0);
    }

    private static String name(JsonNode container) {
        return container.path("name").asString("");
    }

    private static int count(JsonNode container) {
        return container.path("restartCount").asInt(0);
    }
}
