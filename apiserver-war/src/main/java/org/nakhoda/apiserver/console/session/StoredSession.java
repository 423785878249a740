package org.nakhoda.apiserver.console.session;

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
record StoredSession(
        String name,
        String uid,
        String revision,
        LoginCredential proof,
        Instant began,
        Instant used,
        Instant renewing) {

    StoredSession usedAt(Instant now) {
        return new StoredSession(name, uid, revision, proof, began, now, renewing);
    }

    StoredSession renewingUntil(Instant end) {
        return new StoredSession(name, uid, revision, proof, began, used, end);
    }

    StoredSession with(LoginCredential next) {
        return new StoredSession(name, uid, revision, next, began, used, Instant.EPOCH);
    }

    StoredSession at(String newRevision) {
        return new StoredSession(name, uid, newRevision, proof, began, used, renewing);
    }

    ObjectNode content() {
        return proof.json()
                .put("began", began.toString())
                .put("used", used.toString())
                .put("renewing", renewing.toString());
    }

    static StoredSession of(StoredObject secret, JsonNode content) {
        return new StoredSession(
                secret.key().name(),
                secret.uid(),
                secret.revision().toString(),
                LoginCredential.of(content),
                Instant.parse(content.path("began").asString()),
                Instant.parse(content.path("used").asString()),
                Instant.parse(content.path("renewing").asString()));
    }
}
