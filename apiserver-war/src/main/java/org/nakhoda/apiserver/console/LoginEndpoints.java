package org.nakhoda.apiserver.console;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.console.session.LoginCredential;
import org.nakhoda.apiserver.console.session.Session;
import org.nakhoda.apiserver.console.session.SessionManager;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Begins, shows and ends a browser's session, and gives tickets for one to who has a credential. */
final class LoginEndpoints {
    private static final int LARGEST_BODY = 32 * 1024;

    private final SessionManager sessions;
    private final LoginCredentialChecks proofs;
    private final ConsoleCookie cookie;
    private final Duration lifetime;
    private final String version;

    LoginEndpoints(
            SessionManager sessions,
            LoginCredentialChecks proofs,
            ConsoleCookie cookie,
            Duration lifetime,
            String version) {
        this.sessions = sessions;
        this.proofs = proofs;
        this.cookie = cookie;
        this.lifetime = lifetime;
        this.version = version;
    }

    /** The name of the session that the request's cookie stands for, if there is such a session. */
    Optional<String> sessionName(ApiRequest request) {
        return cookie.in(request).map(sessions::nameOf);
    }

    ApiResponse show(ApiRequest request) {
        return state(request, sessionName(request).flatMap(sessions::find));
    }

    private ApiResponse state(ApiRequest request, Optional<Session> session) {
        ObjectNode state = Json.object().putNull("user").putNull("expires");
        session.ifPresent(good -> {
            ArrayNode groups =
                    state.putObject("user").put("name", good.user().name()).putArray("groups");
            good.user().groups().stream().sorted().forEach(groups::add);
            state.put("expires", good.expires().truncatedTo(ChronoUnit.SECONDS).toString());
        });
        state.put(
                "certificate",
                proofs.ofCertificate(request).map(proof -> proof.user().name()).orElse(null));
        return ApiResponse.json(
                200, state.put("oidc", proofs.oidc().isPresent()).put("version", version));
    }

    ApiResponse logIn(ApiRequest request) {
        BrowserOrigin.requireOwn(request, true);
        String secret = begin(request, proof(request, body(request)));
        return state(request, sessions.find(sessions.nameOf(secret)))
                .with(Map.of(ConsoleCookie.SET, cookieOf(request, secret)));
    }

    private LoginCredential proof(ApiRequest request, JsonNode shown) {
        if (shown.path("ticket").isString()) {
            return sessions.redeem(shown.path("ticket").stringValue())
                    .orElseThrow(() ->
                            refused("this link was already used or has expired; `nakhoda console` prints a new one"));
        }
        if (shown.path("token").isString()) {
            return proofs.ofToken(shown.path("token").stringValue().strip().replaceFirst("(?i)^bearer +", ""))
                    .orElseThrow(
                            () -> refused("this token has expired, was revoked or belongs to another cluster; `kubectl"
                                    + " create token ACCOUNT` creates one"));
        }
        if (shown.path("certificate").booleanValue(false)) {
            return proofs.ofCertificate(request)
                    .orElseThrow(
                            () -> refused("the browser presented no valid client certificate for this cluster; import"
                                    + " one, restart the browser, and open the master's own https address"));
        }
        throw ApiException.badRequest(
                "one of the fields ticket (a string), token (a string) or certificate (true) is required");
    }

    /**
     * A new session, in the place of the one that the browser had.
     *
     * @return its secret
     */
    String begin(ApiRequest request, LoginCredential proof) {
        request.audit().authenticated(proof.user());
        sessionName(request).ifPresent(sessions::end);
        return sessions.begin(proof);
    }

    /** The browser keeps it for as long as a session may last: whether this one has been idle, the masters know. */
    String cookieOf(ApiRequest request, String secret) {
        return cookie.set(BrowserOrigin.of(request), secret, lifetime);
    }

    ApiResponse logOut(ApiRequest request) {
        BrowserOrigin.requireOwn(request, true);
        sessionName(request).flatMap(sessions::end).ifPresent(request.audit()::authenticated);
        return state(request, Optional.empty())
                .with(Map.of(ConsoleCookie.SET, cookie.removed(BrowserOrigin.of(request))));
    }

    /** Never for a session, which would outlive its end by it. */
    ApiResponse ticket(ApiRequest request) {
        String ticket = sessions.ticket(ofCredentials(request));
        return ApiResponse.json(
                201,
                Json.object()
                        .put("ticket", ticket)
                        .put("expirationSeconds", SessionManager.TICKET_LIFETIME.toSeconds()));
    }

    /** Of a client that is no browser, such as the launcher. */
    LoginCredential ofCredentials(ApiRequest request) {
        BrowserOrigin.requireOwn(request, false);
        Credentials shown = request.credentials();
        if (shown.impersonated() != null) {
            throw ApiException.badRequest(
                    "a login ticket cannot be created with impersonation: omit the Impersonate headers");
        }
        LoginCredential proof = proofs.ofCertificate(request)
                .or(() -> Optional.ofNullable(shown.bearerToken()).flatMap(proofs::ofToken))
                .orElseThrow(() -> refused("a valid client certificate or bearer token is required"));
        request.audit().authenticated(proof.user());
        return proof;
    }

    static JsonNode body(ApiRequest request) {
        if (request.body().length > LARGEST_BODY) {
            throw ApiException.of(Reason.REQUEST_ENTITY_TOO_LARGE, "the body has more than " + LARGEST_BODY + " bytes");
        }
        try {
            return Json.parseSent(request.body());
        } catch (JacksonException e) {
            throw ApiException.badRequest("the body must be a JSON object");
        }
    }

    static ApiException refused(String why) {
        return ApiException.of(Reason.UNAUTHORIZED, why);
    }
}
