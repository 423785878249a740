package org.nakhoda.db.store;

import java.util.Set;
import org.nakhoda.api.encryption.KeyId;

/**
 * Which encryption keys the stored documents need, those of the history included.
 *
 * @param needed any other key may be taken out of the configuration
 * @param rewriting whether there may be documents that are not yet stored as the leader's configuration says
 */
public record KeyUse(Set<KeyId> needed, boolean rewriting) {
    public static final KeyUse NONE = new KeyUse(Set.of(), false);

    public KeyUse {
        needed = Set.copyOf(needed);
    }
}
