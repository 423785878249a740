package org.nakhoda.apiserver.console;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.authn.RequestAuthentication;
import org.nakhoda.apiserver.authn.UserInfo;
import org.nakhoda.apiserver.oidc.Claims;
import org.nakhoda.apiserver.oidc.CodeFlow;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.session.Proof;
import org.nakhoda.apiserver.session.Witness;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes of certificates and tokens what sessions stand on, and says whether that still holds. It is the API's own authentication that is asked. */
public final class Proofs implements Witness {
    private static final Logger LOG = LoggerFactory.getLogger(Proofs.class);

    private final RequestAuthentication authentication;
    private final Optional<CodeFlow> oidc;
    private final Predicate<CertificateId> revoked;

    public Proofs(RequestAuthentication authentication, Optional<CodeFlow> oidc, Predicate<CertificateId> revoked) {
        this.revoked = revoked;
        this.authentication = authentication;
        this.oidc = oidc;
    }

    Optional<CodeFlow> oidc() {
        return oidc;
    }

    /** Of the request's client certificate; empty if it has none that is good. */
    Optional<Proof> ofCertificate(ApiRequest request) {
        X509Certificate certificate = request.credentials().clientCertificate();
        return user(new Credentials(certificate, null))
                .map(user -> new Proof(
                        user, "", "", certificate.getNotAfter().toInstant(), CertificateId.ifReadable(certificate)));
    }

    Optional<Proof> ofToken(String token) {
        return bearerOf(token)
                .map(user ->
                        new Proof(user, token, "", Claims.of(token).expires().orElse(Proof.NO_END)));
    }

    @Override
    public Optional<UserInfo> bearerOf(String token) {
        return user(new Credentials(null, token));
    }

    /** A session of an earlier release does not name its certificate, which may be one that is rejected now, so it ends. */
    @Override
    public boolean isRevoked(Proof proof) {
        return proof.certificate().map(revoked::test).orElse(true);
    }

    private Optional<UserInfo> user(Credentials credentials) {
        return unlessRefused(() -> authentication.authenticate(credentials, List.of()));
    }

    @Override
    public Optional<Proof> renewed(Proof expired) {
        return oidc.flatMap(flow -> unlessRefused(() -> flow.refresh(expired)));
    }

    private static <T> Optional<T> unlessRefused(Supplier<T> asking) {
        try {
            return Optional.of(asking.get());
        } catch (ApiException e) {
            if (e.reason() != Reason.UNAUTHORIZED) {
                throw e;
            }
            LOG.debug("a proof does not hold: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
