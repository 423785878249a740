package org.nakhoda.db.encryption;

import java.util.Optional;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.db.store.EncryptionKeyStatus;
import org.nakhoda.db.store.EncryptionKeyUsage;

/** The keys that this master has, beside those that the cluster needs: known from the database where it leads, else from the leader. */
public final class MasterEncryptionKeys {
    private static final String WHAT = "the cluster's database";

    private final EncryptionConfiguration configuration;
    private volatile EncryptionKeyUsage use = EncryptionKeyUsage.NONE;

    public MasterEncryptionKeys(EncryptionConfiguration configuration) {
        this.configuration = configuration;
    }

    public EncryptionKeyUsage use() {
        return use;
    }

    public EncryptionKeyStatus status() {
        return new EncryptionKeyStatus(configuration.keys(), use, lack());
    }

    public void learn(EncryptionKeyUsage now) {
        use = now;
    }

    /** Which are needed and not here, in words. Such a master must not lead. */
    public Optional<String> lack() {
        return configuration.lack(use.needed(), WHAT);
    }

    /** @throws org.nakhoda.config.encryption.EncryptionException if there is a {@link #lack} */
    public void require() {
        configuration.require(use.needed(), WHAT);
    }
}
