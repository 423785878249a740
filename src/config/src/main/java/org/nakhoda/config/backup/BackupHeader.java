package org.nakhoda.config.backup;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.encryption.KeyId;

/**
 * What a backup says of itself.
 *
 * @param product the version that wrote it, for people
 * @param created when it was written
 * @param cluster the uid of the namespace kube-system, by which clusters are told apart; empty if there was none yet
 * @param clusterCreated when that was created
 * @param revision everything is as of this revision
 * @param encryptionKeys with which its documents are encrypted, and without which it cannot be restored
 */
public record BackupHeader(
        String product,
        Instant created,
        String cluster,
        Optional<Instant> clusterCreated,
        Revision revision,
        Set<KeyId> encryptionKeys) {
    static final int PLAIN_FORMAT = 1;

    /** A format of its own, so that a version which cannot decrypt refuses it. */
    static final int ENCRYPTED_FORMAT = 2;

    public BackupHeader {
        encryptionKeys = Set.copyOf(encryptionKeys);
    }

    int format() {
        return encryptionKeys.isEmpty() ? PLAIN_FORMAT : ENCRYPTED_FORMAT;
    }
}
