package org.nakhoda.dist.console;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A browser sends localhost's cookies to every port there, also to a pod behind {@code kubectl port-forward}. So it gets the console's
 * encrypted with a key that only this process has: no master would take them.
 */
final class CookieIsolation {
    private static final String CONSOLES = "nakhoda-";
    private static final int NONCE = 12;
    private static final int TAG = 16;

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec key = new SecretKeySpec(random(32), "AES");
    private final String prefix;

    /** @param port keeps the cookies of two such processes apart */
    CookieIsolation(int port) {
        this.prefix = "at" + port + "-";
    }

    private byte[] random(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Of a Set-Cookie header. */
    String covered(String header) {
        int equals = header.indexOf('=');
        int end = header.indexOf(';');
        if (!header.startsWith(CONSOLES) || equals < 0 || end < equals) {
            return header;
        }
        byte[] nonce = random(NONCE);
        try {
            byte[] closed = cipher(Cipher.ENCRYPT_MODE, nonce)
                    .doFinal(header.substring(equals + 1, end).getBytes(StandardCharsets.ISO_8859_1));
            byte[] both = ByteBuffer.allocate(NONCE + closed.length)
                    .put(nonce)
                    .put(closed)
                    .array();
            return prefix
                    + header.substring(0, equals + 1)
                    + Base64.getUrlEncoder().withoutPadding().encodeToString(both)
                    + header.substring(end);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** Of a Cookie header; without those that an earlier process has covered. */
    String uncovered(String header) {
        return Arrays.stream(header.split(";", -1))
                .map(String::strip)
                .flatMap(pair ->
                        pair.startsWith(prefix) ? opened(pair.substring(prefix.length())).stream() : Stream.of(pair))
                .collect(Collectors.joining("; "));
    }

    private Optional<String> opened(String pair) {
        int value = pair.indexOf('=') + 1;
        try {
            byte[] both = Base64.getUrlDecoder().decode(pair.substring(value));
            if (both.length < NONCE + TAG) {
                return Optional.empty();
            }
            byte[] plain = cipher(Cipher.DECRYPT_MODE, both).doFinal(both, NONCE, both.length - NONCE);
            return Optional.of(pair.substring(0, value) + new String(plain, StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG * Byte.SIZE, nonce, 0, NONCE));
        return cipher;
    }
}
