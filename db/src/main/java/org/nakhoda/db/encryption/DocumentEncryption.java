package org.nakhoda.db.encryption;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.config.encryption.KmsPluginConfig;

/**
 * Encrypts a document for storage, and decrypts it. An encrypted one is the JSON string {@code "enc:v1:PROVIDER:NAME:FINGERPRINT:BASE64"}:
 * JSON, so that the views which cast documents go on working, and a string, so that no object of a client can pass for one.
 */
public final class DocumentEncryption {
    public static final DocumentEncryption NONE = new DocumentEncryption(EncryptionConfiguration.NONE);

    private static final String MARK = "\"enc:v1:";

    private final EnvelopeEncryption envelopes = new EnvelopeEncryption();
    private final EncryptionConfiguration configuration;

    /** @throws EncryptionException if a KMS plugin that is to write cannot be used */
    public DocumentEncryption(EncryptionConfiguration configuration) {
        this.configuration = configuration.withKmsKeys(envelopes::prepare);
    }

    public EncryptionConfiguration configuration() {
        return configuration;
    }

    /** What is stored for a document: the same array if its resource is not encrypted. */
    public byte[] encrypt(ResourceKey object, byte[] json) {
        Optional<KeyId> key = configuration.writing(object.resource());
        if (key.isEmpty()) {
            return json;
        }
        KeyId id = key.get();
        Optional<KmsPluginConfig> plugin = configuration.plugin(id);
        byte[] message = plugin.isPresent()
                ? envelopes.encrypt(plugin.get(), object, json)
                : Ciphers.encrypt(configuration.key(id), object, json);
        return (head(id) + Base64.getEncoder().encodeToString(message) + '"').getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * The document that was stored, encrypted or not.
     *
     * @throws EncryptionException if its key is missing, or does not open it
     */
    public byte[] decrypt(ResourceKey object, byte[] stored) {
        if (!startsWith(stored, MARK)) {
            return stored;
        }
        String text = new String(stored, StandardCharsets.US_ASCII);
        int colon = text.lastIndexOf(':');
        if (colon < MARK.length() || !text.endsWith("\"")) {
            throw damaged(object);
        }
        try {
            KeyId id = KeyId.parse(text.substring(MARK.length(), colon));
            byte[] message = Base64.getDecoder().decode(text.substring(colon + 1, text.length() - 1));
            Optional<KmsPluginConfig> plugin = configuration.plugin(id);
            return plugin.isPresent()
                    ? envelopes.decrypt(plugin.get(), id, object, message)
                    : Ciphers.decrypt(configuration.key(id), object, message);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw damaged(object);
        }
    }

    /**
     * What was stored under any configuration, as this one stores it.
     *
     * @throws EncryptionException as {@link #decrypt} does
     */
    public byte[] rewrite(ResourceKey object, byte[] stored) {
        return upToDate(object.resource(), stored) ? stored : encrypt(object, decrypt(object, stored));
    }

    /** @param stored its first {@link #headLength} characters are enough */
    boolean upToDate(GroupResource resource, byte[] stored) {
        return configuration
                .writing(resource)
                .map(key -> startsWith(stored, head(key)))
                .orElseGet(() -> !startsWith(stored, MARK));
    }

    int headLength() {
        return configuration.writingKeys().stream()
                .mapToInt(key -> head(key).length())
                .max()
                .orElse(MARK.length());
    }

    private static String head(KeyId key) {
        return MARK + key.text() + ":";
    }

    private static boolean startsWith(byte[] stored, String ascii) {
        for (int i = 0; i < ascii.length(); i++) {
            if (i == stored.length || stored[i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static EncryptionException damaged(ResourceKey object) {
        return new EncryptionException("cannot decrypt a stored document of " + object
                + ", because it was modified after it was written: restore a backup, or delete its row");
    }
}
