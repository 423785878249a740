package org.nakhoda.apiserver.console.session;

import java.time.Instant;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.apiserver.security.authn.ForwardedCallerHeader;
import org.nakhoda.apiserver.security.authn.UserInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The credential with which a person has logged in. A session stands and falls with it.
 *
 * @param user who that was then
 * @param token is asked about anew for each request; empty for a certificate
 * @param refreshToken by which an OpenID Connect provider gives the next token; empty if there is none
 * @param until when the certificate or the token expires; {@link #NO_END} if it does not say
 * @param certificate empty for a token, and in sessions that an earlier release wrote
 */
public record LoginCredential(
        UserInfo user, String token, String refreshToken, Instant until, Optional<CertificateId> certificate) {
    public static final Instant NO_END = Instant.parse("9999-01-01T00:00:00Z");

    /** Of a token. */
    public LoginCredential(UserInfo user, String token, String refreshToken, Instant until) {
        this(user, token, refreshToken, until, Optional.empty());
    }

    boolean renewable() {
        return !refreshToken.isEmpty();
    }

    ObjectNode json() {
        ObjectNode json = Json.object()
                .put("user", ForwardedCallerHeader.encoded(user))
                .put("token", token)
                .put("refreshToken", refreshToken)
                .put("until", until.toString());
        certificate.ifPresent(id -> json.set("certificate", id.json()));
        return json;
    }

    static LoginCredential of(JsonNode json) {
        return new LoginCredential(
                ForwardedCallerHeader.decoded(json.path("user").asString()),
                json.path("token").asString(),
                json.path("refreshToken").asString(),
                Instant.parse(json.path("until").asString()),
                CertificateId.read(json.path("certificate")));
    }

    /** Without its secrets. */
    @Override
    public String toString() {
        return user.name() + " until " + until;
    }
}
