package org.nakhoda.db.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.AEADBadTagException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.config.encryption.EncryptionKey;
import org.nakhoda.config.encryption.EncryptionProviderType;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.config.encryption.KmsPluginConfig;
import org.nakhoda.db.encryption.KmsClient.Wrapped;

/**
 * Encryption through KMS plugins. A master makes a data key when it starts and has the plugin wrap it, so that no write waits for the
 * plugin. A message is the wrapped key's length, the wrapped key, and an {@code aesgcm} message under the data key.
 */
final class EnvelopeEncryption {
    private static final int SECRET_BYTES = 32;

    private final Map<KmsPluginConfig, Wrapped> writing = new ConcurrentHashMap<>();

    /** One for each start of a master whose documents are still there. */
    private final Map<Wrapped, EncryptionKey> dataKeys = new ConcurrentHashMap<>();

    /** Makes the data key with which {@link #encrypt} works; returns the plugin's key that wraps it. */
    KeyId prepare(KmsPluginConfig plugin) {
        return writing.computeIfAbsent(plugin, this::newDataKey).key();
    }

    /** A plugin that may encrypt and not decrypt is found out before anything depends on it. */
    private Wrapped newDataKey(KmsPluginConfig plugin) {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        Wrapped wrapped = new KmsClient(plugin).wrap(secret);
        if (!MessageDigest.isEqual(dataKey(plugin, wrapped).secret(), secret)) {
            throw new KmsException(plugin, "does not decrypt what it has encrypted");
        }
        return wrapped;
    }

    byte[] encrypt(KmsPluginConfig plugin, ResourceKey object, byte[] plain) {
        Wrapped wrapped = writing.get(plugin);
        byte[] key = wrapped.answer().toByteArray();
        byte[] text = Ciphers.encrypt(dataKeys.get(wrapped), object, plain);
        return ByteBuffer.allocate(Integer.BYTES + key.length + text.length)
                .putInt(key.length)
                .put(key)
                .put(text)
                .array();
    }

    byte[] decrypt(KmsPluginConfig plugin, KeyId key, ResourceKey object, byte[] message)
            throws GeneralSecurityException {
        ByteBuffer parts = ByteBuffer.wrap(message);
        int length = parts.remaining() < Integer.BYTES ? -1 : parts.getInt();
        if (length < 0 || length > parts.remaining()) {
            throw new GeneralSecurityException("the ciphertext is truncated");
        }
        EncryptionKey dataKey = dataKey(plugin, new Wrapped(key, ByteString.copyFrom(parts, length)));
        try {
            return Ciphers.decrypt(dataKey, object, Arrays.copyOfRange(message, parts.position(), message.length));
        } catch (AEADBadTagException e) {
            // not taken for damage: a plugin with the wrong key may answer with nonsense instead of refusing
            throw new KmsException(plugin, "returns a data key that does not decrypt " + object);
        }
    }

    private EncryptionKey dataKey(KmsPluginConfig plugin, Wrapped wrapped) {
        return dataKeys.computeIfAbsent(wrapped, unknown -> {
            byte[] secret;
            try {
                secret = new KmsClient(plugin).unwrap(unknown);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalArgumentException("not a wrapped key", e);
            }
            if (secret.length != SECRET_BYTES) {
                throw new KmsException(plugin, "does not decrypt what it has encrypted");
            }
            return new EncryptionKey(EncryptionProviderType.AESGCM, plugin.name(), secret);
        });
    }
}
