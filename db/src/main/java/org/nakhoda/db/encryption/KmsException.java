package org.nakhoda.db.encryption;

import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.config.encryption.KmsPluginConfig;

/** A KMS plugin is silent or refuses. That says nothing about the document, which may open another time. */
final class KmsException extends EncryptionException {
    private static final long serialVersionUID = 1L;

    KmsException(KmsPluginConfig plugin, String what) {
        super("the kms plugin \"" + plugin.name() + "\" at " + plugin.socket() + " " + what
                + "; check that it is running and can use the cluster's keys");
    }
}
