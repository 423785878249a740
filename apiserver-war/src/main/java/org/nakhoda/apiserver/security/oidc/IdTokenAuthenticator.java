package org.nakhoda.apiserver.security.oidc;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.nakhoda.apiserver.security.authn.Authenticator;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.config.settings.LoginSettings.Oidc;

/** Takes the caller from an ID token of the provider, as kube-apiserver does with its oidc flags. Tokens of other issuers are left to others. */
public final class IdTokenAuthenticator implements Authenticator {

    private final Oidc settings;
    private final ProviderMetadata published;
    private final InstantSource clock;

    private final JwtSignatures signatures;

    /** @param executor for tasks that may wait */
    public IdTokenAuthenticator(Oidc settings, OidcProviderClient provider, InstantSource clock, Executor executor) {
        this.settings = settings;
        this.published = new ProviderMetadata(provider, clock, executor);
        this.signatures = new JwtSignatures(published, settings.algorithms());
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
        signatures.verify(token);
        return identity;
    }

    Oidc settings() {
        return settings;
    }

    ProviderMetadata published() {
        return published;
    }
}
