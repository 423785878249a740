package org.nakhoda.config.encryption;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A key with its secret. */
public final class EncryptionKey {
    private static final String HMAC = "HmacSHA256";
    private static final int FINGERPRINT_BYTES = 8;

    private final EncryptionProviderType provider;
    private final byte[] secret;
    private final KeyId id;

    public EncryptionKey(EncryptionProviderType provider, String name, byte[] secret) {
        this.provider = provider;
        this.secret = secret.clone();
        this.id = new KeyId(provider.field(), name, fingerprint(secret));
    }

    private static String fingerprint(byte[] secret) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret, HMAC));
            byte[] hash = mac.doFinal("nakhoda key fingerprint".getBytes(StandardCharsets.US_ASCII));
            return HexFormat.of().formatHex(hash, 0, FINGERPRINT_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(HMAC + " is not available", e);
        }
    }

    public KeyId id() {
        return id;
    }

    public EncryptionProviderType provider() {
        return provider;
    }

    public byte[] secret() {
        return secret.clone();
    }
}
