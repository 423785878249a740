package org.nakhoda.apiserver.session;

import java.time.Instant;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A session or a ticket as it is in its Secret.
 *
 * @param used lags behind the last use
 * @param renewing until when a master has the sole right to use the proof's refresh token, which may work only once
 */
record Kept(String name, String uid, String revision, Proof proof, Instant began, Instant used, Instant renewing) {

    Kept usedAt(Instant now) {
        return new Kept(name, uid, revision, proof, began, now, renewing);
    }

    Kept renewingUntil(Instant end) {
        return new Kept(name, uid, revision, proof, began, used, end);
    }

    Kept with(Proof next) {
        return new Kept(name, uid, revision, next, began, used, Instant.EPOCH);
    }

    Kept at(String newRevision) {
        return new Kept(name, uid, newRevision, proof, began, used, renewing);
    }

    ObjectNode content() {
        return proof.json()
                .put("began", began.toString())
                .put("used", used.toString())
                .put("renewing", renewing.toString());
    }

    static Kept of(StoredObject secret, JsonNode content) {
        return new Kept(
                secret.key().name(),
                secret.uid(),
                secret.revision().toString(),
                Proof.of(content),
                Instant.parse(content.path("began").asString()),
                Instant.parse(content.path("used").asString()),
                Instant.parse(content.path("renewing").asString()));
    }
}
