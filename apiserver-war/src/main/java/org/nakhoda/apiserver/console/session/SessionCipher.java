package org.nakhoda.apiserver.console.session;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * Encrypts and authenticates a document so that only the cluster's masters can read, create or change it (AES-GCM). The key is derived from
 * the one that signs service-account tokens: all masters have that, and the store never has.
 */
public final class SessionCipher {
    private static final int NONCE = 12;
    private static final int TAG = 16;

    private final SecretKeySpec key;
    private final String cluster;
    private final SecureRandom random = new SecureRandom();

    /** @param signingKey the file with the private key of service-account tokens */
    public SessionCipher(Path signingKey) throws IOException {
        String material =
                Files.readString(signingKey, StandardCharsets.US_ASCII).replaceAll("\\s", "");
        this.key = new SecretKeySpec(digest("the console's seal " + material), "AES");
        this.cluster = HexFormat.of().formatHex(digest("the cluster's name " + material), 0, 4);
    }

    /** Eight characters that tell this cluster from another. */
    public String cluster() {
        return cluster;
    }

    /** 256 bits that nobody can guess, in base64url. */
    public String secret() {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return text(bytes);
    }

    /**
     * @param purpose has to be named again to open it, so that what was made for one thing is worthless for another
     * @return in base64url
     */
    public String close(String purpose, JsonNode content) {
        byte[] nonce = new byte[NONCE];
        random.nextBytes(nonce);
        try {
            byte[] closed = cipher(Cipher.ENCRYPT_MODE, nonce, purpose).doFinal(Json.bytes(content));
            return text(ByteBuffer.allocate(NONCE + closed.length)
                    .put(nonce)
                    .put(closed)
                    .array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** Empty unless a master of this cluster has closed it for this purpose. */
    public Optional<JsonNode> open(String purpose, String closed) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(closed);
            return bytes.length < NONCE + TAG
                    ? Optional.empty()
                    : Optional.of(Json.parse(
                            cipher(Cipher.DECRYPT_MODE, bytes, purpose).doFinal(bytes, NONCE, bytes.length - NONCE)));
        } catch (IllegalArgumentException | AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce, String purpose) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG * Byte.SIZE, nonce, 0, NONCE));
        cipher.updateAAD(purpose.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    /** SHA-256. */
    public static byte[] digest(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** In base64url. */
    public static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
