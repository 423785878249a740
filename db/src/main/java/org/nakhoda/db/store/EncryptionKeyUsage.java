package org.nakhoda.db.store;

import java.util.Set;
import org.nakhoda.config.encryption.KeyId;

/**
 * Which encryption keys the stored documents need, those of the history included.
 *
 * @param needed any other key may be taken out of the configuration
 * @param rewriting whether there may be documents that are not yet stored as the leader's configuration says
 */
public record EncryptionKeyUsage(Set<KeyId> needed, boolean rewriting) {
    public static final EncryptionKeyUsage NONE = new EncryptionKeyUsage(Set.of(), false);

    public EncryptionKeyUsage {
        needed = Set.copyOf(needed);
    }
}
