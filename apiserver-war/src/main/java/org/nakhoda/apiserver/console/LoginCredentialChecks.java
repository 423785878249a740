package org.nakhoda.apiserver.console;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.console.session.CredentialVerifier;
import org.nakhoda.apiserver.console.session.LoginCredential;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.AuthenticatorChain;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.oidc.AuthorizationCodeFlow;
import org.nakhoda.apiserver.security.oidc.JwtClaims;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns certificates and tokens into the credentials of sessions, and checks that they are still valid. It is the API's own authentication
 * that is asked.
 */
public final class LoginCredentialChecks implements CredentialVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(LoginCredentialChecks.class);

    private final AuthenticatorChain authentication;
    private final Optional<AuthorizationCodeFlow> oidc;
    private final Predicate<CertificateId> revoked;

    public LoginCredentialChecks(
            AuthenticatorChain authentication, Optional<AuthorizationCodeFlow> oidc, Predicate<CertificateId> revoked) {
        this.revoked = revoked;
        this.authentication = authentication;
        this.oidc = oidc;
    }

    Optional<AuthorizationCodeFlow> oidc() {
        return oidc;
    }

    /** Of the request's client certificate; empty if it has none that is good. */
    Optional<LoginCredential> ofCertificate(ApiRequest request) {
        X509Certificate certificate = request.credentials().clientCertificate();
        return user(new Credentials(certificate, null))
                .map(user -> new LoginCredential(
                        user, "", "", certificate.getNotAfter().toInstant(), CertificateId.ifReadable(certificate)));
    }

    Optional<LoginCredential> ofToken(String token) {
        return bearerOf(token)
                .map(user -> new LoginCredential(
                        user, token, "", JwtClaims.of(token).expires().orElse(LoginCredential.NO_END)));
    }

    @Override
    public Optional<UserInfo> bearerOf(String token) {
        return user(new Credentials(null, token));
    }

    /** A session of an earlier release does not name its certificate, which may be one that is rejected now, so it ends. */
    @Override
    public boolean isRevoked(LoginCredential proof) {
        return proof.certificate().map(revoked::test).orElse(true);
    }

    private Optional<UserInfo> user(Credentials credentials) {
        return unlessRefused(() -> authentication.authenticate(credentials, List.of()));
    }

    @Override
    public Optional<LoginCredential> renewed(LoginCredential expired) {
        return oidc.flatMap(flow -> unlessRefused(() -> flow.refresh(expired)));
    }

    private static <T> Optional<T> unlessRefused(Supplier<T> asking) {
        try {
            return Optional.of(asking.get());
        } catch (ApiException e) {
            if (e.reason() != Reason.UNAUTHORIZED) {
                throw e;
            }
            LOG.debug("Console credential is not valid: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
