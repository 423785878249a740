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
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.nakhoda.apiserver.security.authn.Authenticator;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.config.settings.LoginSettings.Oidc;

/** Takes the caller from an ID token of the provider, as kube-apiserver does with its oidc flags. Tokens of other issuers are left to others. */
public final class IdTokenAuthenticator implements Authenticator {
    private static final int CACHE_LIMIT = 1024;

    private final Oidc settings;
    private final ProviderMetadata published;
    private final InstantSource clock;

    /** The keys among which each token has found its own: once they are fetched anew, it has to again. */
    private final Map<String, JWKSet> signed = new ConcurrentHashMap<>();

    /** @param executor for tasks that may wait */
    public IdTokenAuthenticator(OidcProviderClient provider, InstantSource clock, Executor executor) {
        this.settings = provider.settings();
        this.published = new ProviderMetadata(provider, clock, executor);
        this.clock = clock;
    }

    /** What a good token says. */
    public record Identity(UserInfo user, Instant expires, String subject, String nonce) {}

    @Override
    public Optional<UserInfo> authenticate(Credentials credentials) {
        String token = credentials.bearerToken();
        return isOfProvider(token) ? Optional.of(verify(token).user()) : Optional.empty();
    }

    @Override
    public boolean mayWait(Credentials credentials) {
        return isOfProvider(credentials.bearerToken());
    }

    private boolean isOfProvider(String token) {
        return token != null && settings.issuer().equals(JwtClaims.of(token).text("iss"));
    }

    /** @throws ApiException UNAUTHORIZED if the token is not good, SERVICE_UNAVAILABLE if the provider's keys cannot be had */
    Identity verify(String token) {
        Identity identity = JwtClaims.of(token).identity(settings, clock.instant());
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
        return identity;
    }

    private boolean isSigned(String token, JWKSet keys) {
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            String algorithm = jwt.getHeader().getAlgorithm().getName();
            if (!settings.algorithms().contains(algorithm)) {
                throw JwtClaims.refused("is signed by " + algorithm + ", which is not among oidc-signing-algs");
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

    ProviderMetadata published() {
        return published;
    }
}
