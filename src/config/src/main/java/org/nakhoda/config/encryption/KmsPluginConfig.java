package org.nakhoda.config.encryption;

import java.time.Duration;

/**
 * A provider {@code kms}: a process beside the master that encrypts small secrets with a key which it never gives away.
 *
 * @param socket the path of its Unix socket; {@code /@name} for an abstract one
 * @param timeout of each call
 */
public record KmsPluginConfig(String name, String socket, Duration timeout) {
    static final String PROVIDER = "kms";

    /** @param keyId what the plugin calls the key */
    public KeyId key(String keyId) {
        return new KeyId(PROVIDER, name, keyId);
    }
}
