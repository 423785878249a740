package org.nakhoda.db.ha.replication;

import java.util.HashSet;
import java.util.Set;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.db.store.EncryptionKeyUsage;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A {@link EncryptionKeyUsage} as a field of what the leader says to a follower. An older build sends none, and encrypts nothing. */
public final class EncryptionKeyUsageJson {
    private static final String FIELD = "encryption";

    private EncryptionKeyUsageJson() {}

    /** @return the message */
    public static ObjectNode add(EncryptionKeyUsage use, ObjectNode message) {
        ArrayNode needed =
                message.putObject(FIELD).put("rewriting", use.rewriting()).putArray("needed");
        use.needed().forEach(key -> needed.add(key.text()));
        return message;
    }

    public static EncryptionKeyUsage read(ObjectNode message) {
        JsonNode use = message.path(FIELD);
        Set<KeyId> needed = new HashSet<>();
        use.path("needed").forEach(key -> needed.add(KeyId.parse(key.asString(""))));
        return new EncryptionKeyUsage(needed, use.path("rewriting").asBoolean(false));
    }
}
