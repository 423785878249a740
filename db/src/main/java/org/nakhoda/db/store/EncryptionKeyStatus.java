package org.nakhoda.db.store;

import java.util.Optional;
import java.util.Set;
import org.nakhoda.config.encryption.KeyId;

/**
 * A master's encryption keys.
 *
 * @param configured those that it has
 * @param use as the leader last knew it
 * @param lack which are needed and not here and what to do, in words
 */
public record EncryptionKeyStatus(Set<KeyId> configured, EncryptionKeyUsage use, Optional<String> lack) {
    public static final EncryptionKeyStatus NONE =
            new EncryptionKeyStatus(Set.of(), EncryptionKeyUsage.NONE, Optional.empty());
}
