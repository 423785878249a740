package org.nakhoda.apiserver.security.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Verifies that tokens are signed with the published keys of one issuer. Thread-safe. */
final class JwtSignatures {
    private static final int CACHE_LIMIT = 1024;

    private final ProviderMetadata published;
    private final List<String> algorithms;

    /** The keys with which each token was verified. When they are fetched again, so is the token. */
    private final Map<String, JWKSet> signed = new ConcurrentHashMap<>();

    JwtSignatures(ProviderMetadata published, List<String> algorithms) {
        this.published = published;
        this.algorithms = algorithms;
    }

    /** @throws ApiException UNAUTHORIZED if the signature is not valid, SERVICE_UNAVAILABLE if the keys cannot be fetched */
    void verify(String token) {
        JWKSet keys = published.known().keys();
        if (signed.get(token) != keys) {
            if (!isSigned(token, keys)) {
                keys = published.newest().keys();
                if (!isSigned(token, keys)) {
                    throw JwtClaims.refused("is not signed by a key of its issuer");
                }
            }
            if (signed.size() >= CACHE_LIMIT) {
                signed.clear();
            }
            signed.put(token, keys);
        }
    }

    private boolean isSigned(String token, JWKSet keys) {
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            String algorithm = jwt.getHeader().getAlgorithm().getName();
            if (!algorithms.contains(algorithm)) {
                throw JwtClaims.refused("is signed by " + algorithm + ", which is not among " + algorithms);
            }
            JWKMatcher fitting = new JWKMatcher.Builder()
                    .keyType(KeyType.forAlgorithm(jwt.getHeader().getAlgorithm()))
                    .keyID(jwt.getHeader().getKeyID())
                    .keyUses(KeyUse.SIGNATURE, null)
                    .build();
            for (JWK key : new JWKSelector(fitting).select(keys)) {
                if (key instanceof AsymmetricJWK pair
                        && jwt.verify(new DefaultJWSVerifierFactory()
                                .createJWSVerifier(jwt.getHeader(), pair.toPublicKey()))) {
                    return true;
                }
            }
            return false;
        } catch (ParseException | JOSEException | IllegalArgumentException e) {
            throw JwtClaims.refused("is not a signed JWT: " + e.getMessage());
        }
    }
}
