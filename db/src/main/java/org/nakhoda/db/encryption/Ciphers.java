package org.nakhoda.db.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.config.encryption.EncryptionKey;

/** The providers' algorithms. A message is a random nonce, then the cipher text; {@code aesgcm} also binds it to its object's name. */
final class Ciphers {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** A tag, or a block with padding: the least that follows a nonce. */
    private static final int BLOCK = 16;

    private Ciphers() {}

    static byte[] encrypt(EncryptionKey key, ResourceKey object, byte[] plain) {
        byte[] nonce = new byte[nonceBytes(key)];
        RANDOM.nextBytes(nonce);
        try {
            byte[] text = apply(Cipher.ENCRYPT_MODE, key, object, nonce, plain);
            return ByteBuffer.allocate(nonce.length + text.length)
                    .put(nonce)
                    .put(text)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES is not available", e);
        }
    }

    static byte[] decrypt(EncryptionKey key, ResourceKey object, byte[] message) throws GeneralSecurityException {
        int nonce = nonceBytes(key);
        if (message.length < nonce + BLOCK) {
            throw new GeneralSecurityException("the ciphertext is truncated");
        }
        byte[] text = Arrays.copyOfRange(message, nonce, message.length);
        return apply(Cipher.DECRYPT_MODE, key, object, Arrays.copyOf(message, nonce), text);
    }

    private static int nonceBytes(EncryptionKey key) {
        return switch (key.provider()) {
            case AESCBC -> 16;
            case AESGCM -> 12;
            case SECRETBOX -> 24;
        };
    }

    private static byte[] apply(int mode, EncryptionKey key, ResourceKey object, byte[] nonce, byte[] input)
            throws GeneralSecurityException {
        return switch (key.provider()) {
            case AESCBC -> {
                Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
                cipher.init(mode, new SecretKeySpec(key.secret(), "AES"), new IvParameterSpec(nonce));
                yield cipher.doFinal(input);
            }
            case AESGCM -> {
                Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
                cipher.init(
                        mode, new SecretKeySpec(key.secret(), "AES"), new GCMParameterSpec(BLOCK * Byte.SIZE, nonce));
                cipher.updateAAD(name(object));
                yield cipher.doFinal(input);
            }
            case SECRETBOX -> {
                SecretBox box = new SecretBox(key.secret(), nonce);
                yield mode == Cipher.ENCRYPT_MODE ? box.seal(input) : box.open(input);
            }
        };
    }

    /** A part of the stored form: it must never change. */
    private static byte[] name(ResourceKey object) {
        GroupResource resource = object.resource();
        return String.join("/", resource.group(), resource.resource(), object.namespace(), object.name())
                .getBytes(StandardCharsets.UTF_8);
    }
}
