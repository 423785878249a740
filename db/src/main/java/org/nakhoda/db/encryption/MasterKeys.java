package org.nakhoda.db.encryption;

import java.util.Optional;
import org.nakhoda.api.encryption.EncryptionConfiguration;
import org.nakhoda.db.store.KeyStatus;
import org.nakhoda.db.store.KeyUse;

/** The keys that this master has, beside those that the cluster needs: known from the database where it leads, else from the leader. */
public final class MasterKeys {
    private static final String WHAT = "the cluster's database";

    private final EncryptionConfiguration configuration;
    private volatile KeyUse use = KeyUse.NONE;

    public MasterKeys(EncryptionConfiguration configuration) {
        this.configuration = configuration;
    }

    public KeyUse use() {
        return use;
    }

    public KeyStatus status() {
        return new KeyStatus(configuration.keys(), use, lack());
    }

    public void learn(KeyUse now) {
        use = now;
    }

    /** Which are needed and not here, in words. Such a master must not lead. */
    public Optional<String> lack() {
        return configuration.lack(use.needed(), WHAT);
    }

    /** @throws org.nakhoda.api.encryption.EncryptionException if there is a {@link #lack} */
    public void require() {
        configuration.require(use.needed(), WHAT);
    }
}
