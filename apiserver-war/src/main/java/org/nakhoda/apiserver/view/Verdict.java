package org.nakhoda.apiserver.view;

import org.nakhoda.api.catalogue.JsonTree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object's health, and why. It does not depend on the time, so that it holds as long as the object is not changed.
 *
 * @param reason a word or two; empty if all is well
 * @param message what the object's status says about it; may be empty
 * @param since a timestamp; empty if the object does not tell
 */
record Verdict(Health health, String reason, String message, String since) {
    static final Verdict OK = new Verdict(Health.OK, "");
    static final Verdict NONE = new Verdict(Health.NONE, "");
    static final Verdict NOT_FOUND = new Verdict(Health.FAILING, "NotFound");

    Verdict(Health health, String reason) {
        this(health, reason, "", "");
    }

    /** In the words of a condition, or of a container's state. */
    static Verdict by(Health health, JsonNode condition, String unlessItSays) {
        String reason = JsonTree.text(condition, "reason");
        return new Verdict(
                health,
                reason.isEmpty() ? unlessItSays : reason,
                JsonTree.text(condition, "message"),
                JsonTree.text(condition, "lastTransitionTime"));
    }

    static Verdict partlyReady(long ready, long wanted) {
        return new Verdict(Health.BUSY, ready + "/" + wanted + " ready");
    }

    Verdict called(String other) {
        return new Verdict(health, other, message, since);
    }

    Verdict dated(String time) {
        return new Verdict(health, reason, message, time);
    }

    ObjectNode into(ObjectNode answer) {
        return answer.put("health", health.word()).put("reason", reason);
    }
}
