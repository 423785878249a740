package org.nakhoda.apiserver.ha.forwarding;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.AuditTrail;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The leader's part of the audit trail of a forwarded request. The events are made by the master that the client called, which alone knows
 * who acts as whom, and what the client was told in the end. What is noted here goes back to it with the answer.
 */
final class ForwardedAuditTrail implements AuditTrail {
    private static final String ANNOTATIONS = "annotations";
    private static final String CONTENT = "content";
    private static final String PANICKED = "panicked";

    private final Map<String, String> annotations = new ConcurrentHashMap<>();
    private final Map<String, String> content = new ConcurrentHashMap<>();
    private boolean panicked;

    @Override
    public boolean kept() {
        return true;
    }

    @Override
    public void annotate(String key, String value) {
        annotations.putIfAbsent(key, value);
    }

    @Override
    public void annotateContent(String key, String value) {
        content.putIfAbsent(key, value);
    }

    @Override
    public void panicked() {
        panicked = true;
    }

    ObjectNode notes() {
        ObjectNode notes = Json.object().put(PANICKED, panicked);
        annotations.forEach(notes.putObject(ANNOTATIONS)::put);
        content.forEach(notes.putObject(CONTENT)::put);
        return notes;
    }

    /** @param notes as {@link #notes} made them; missing in the answer of an earlier build */
    static void replay(JsonNode notes, AuditTrail trail) {
        notes.path(ANNOTATIONS).forEachEntry((key, value) -> trail.annotate(key, value.asString("")));
        notes.path(CONTENT).forEachEntry((key, value) -> trail.annotateContent(key, value.asString("")));
        if (notes.path(PANICKED).asBoolean(false)) {
            trail.panicked();
        }
    }
}
