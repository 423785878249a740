package org.nakhoda.apiserver.security.authn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.x509.Pem;

/** The public keys by which service-account tokens are verified, by key id. More than one while keys are being rotated. */
public final class TokenVerificationKeys {
    private final Map<String, RSAPublicKey> byId;

    public TokenVerificationKeys(List<RSAPublicKey> keys) {
        Map<String, RSAPublicKey> map = new LinkedHashMap<>();
        keys.forEach(key -> map.put(idOf(key), key));
        this.byId = Map.copyOf(map);
    }

    /**
     * @param pem one or more SPKI public keys in PEM
     * @throws IOException if the file cannot be read or holds anything but RSA public keys
     */
    public static TokenVerificationKeys load(Path pem) throws IOException {
        try {
            return new TokenVerificationKeys(Pem.publicKeys(Files.readString(pem)).stream()
                    .map(RSAPublicKey.class::cast)
                    .toList());
        } catch (GeneralSecurityException | ClassCastException e) {
            throw new IOException(
                    pem + " must hold RSA public keys; recreate it from the private key: " + e.getMessage(), e);
        }
    }

    /** The key id that stands in a token's header: the SHA-256 of the encoded public key. */
    public static String idOf(RSAPublicKey key) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    public Optional<RSAPublicKey> byId(String id) {
        return Optional.ofNullable(id == null ? null : byId.get(id));
    }

    public Map<String, RSAPublicKey> all() {
        return byId;
    }
}
