package org.nakhoda.apiserver.console.view;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object's health, and why. It does not depend on the time, so that it holds as long as the object is not changed.
 *
 * @param reason a word or two; empty if all is well
 * @param message what the object's status says about it; may be empty
 * @param since a timestamp; empty if the object does not tell
 */
record HealthStatus(HealthState health, String reason, String message, String since) {
    static final HealthStatus OK = new HealthStatus(HealthState.OK, "");
    static final HealthStatus NONE = new HealthStatus(HealthState.NONE, "");
    static final HealthStatus NOT_FOUND = new HealthStatus(HealthState.FAILING, "NotFound");

    HealthStatus(HealthState health, String reason) {
        this(health, reason, "", "");
    }

    /** In the words of a condition, or of a container's state. */
    static HealthStatus by(HealthState health, JsonNode condition, String unlessItSays) {
        String reason = JsonTreeAccessors.text(condition, "reason");
        return new HealthStatus(
                health,
                reason.isEmpty() ? unlessItSays : reason,
                JsonTreeAccessors.text(condition, "message"),
                JsonTreeAccessors.text(condition, "lastTransitionTime"));
    }

    static HealthStatus partlyReady(long ready, long wanted) {
        return new HealthStatus(HealthState.BUSY, ready + "/" + wanted + " ready");
    }

    HealthStatus called(String other) {
        return new HealthStatus(health, other, message, since);
    }

    HealthStatus dated(String time) {
        return new HealthStatus(health, reason, message, time);
    }

    ObjectNode into(ObjectNode answer) {
        return answer.put("health", health.word()).put("reason", reason);
    }
}
