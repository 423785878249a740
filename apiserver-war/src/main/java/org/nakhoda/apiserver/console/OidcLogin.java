package org.nakhoda.apiserver.console;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.oidc.AuthorizationCodeFlow;
import org.nakhoda.apiserver.security.oidc.AuthorizationCodeFlow.Attempt;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends a browser to the OpenID Connect provider, and takes it back. What has to be remembered meanwhile is sealed in a cookie: it may
 * come back to any master, nobody else's browser can finish the login, and those that are never finished cost nothing.
 */
final class OidcLogin {
    private static final String PURPOSE = "login";
    private static final String CALLBACK = "/console/api/oidc/callback";
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private final Optional<AuthorizationCodeFlow> flow;
    private final LoginEndpoints logins;
    private final SessionCipher seal;
    private final ConsoleCookie cookie;
    private final InstantSource clock;

    OidcLogin(Optional<AuthorizationCodeFlow> flow, LoginEndpoints logins, SessionCipher seal, InstantSource clock) {
        this.flow = flow;
        this.logins = logins;
        this.seal = seal;
        this.cookie = ConsoleCookie.login(seal);
        this.clock = clock;
    }

    private AuthorizationCodeFlow flow() {
        return flow.orElseThrow(() -> LoginEndpoints.refused(
                "this master has no OpenID Connect provider; set oidc-issuer-url and oidc-client-id"));
    }

    ApiResponse leave(ApiRequest request) {
        BrowserOrigin site = BrowserOrigin.of(request);
        Attempt attempt =
                new Attempt(seal.secret(), seal.secret(), seal.secret(), site.origin() + site.prefix() + CALLBACK);
        ObjectNode remembered = Json.object()
                .put("state", attempt.state())
                .put("nonce", attempt.nonce())
                .put("verifier", attempt.verifier())
                .put("redirect", attempt.redirectUri())
                .put("until", clock.instant().plus(PATIENCE).getEpochSecond());
        try {
            return BrowserOrigin.redirectTo(flow().address(attempt))
                    .with(Map.of(ConsoleCookie.SET, cookie.set(site, seal.close(PURPOSE, remembered), PATIENCE)));
        } catch (ApiException e) {
            return failed(site, e);
        }
    }

    ApiResponse comeBack(ApiRequest request) {
        BrowserOrigin site = BrowserOrigin.of(request);
        try {
            Attempt attempt = attempt(request);
            String code = request.parameter("code")
                    .orElseThrow(() -> LoginEndpoints.refused("the provider rejected the login: "
                            + request.parameter("error_description")
                                    .or(() -> request.parameter("error"))
                                    .orElse("it returned no authorization code")));
            String secret = logins.begin(request, flow().finish(attempt, code));
            return site.redirect("/console/")
                    .with(Map.of(ConsoleCookie.SET, logins.cookieOf(request, secret) + "\n" + cookie.removed(site)));
        } catch (ApiException e) {
            return failed(site, e);
        }
    }

    private Attempt attempt(ApiRequest request) {
        return cookie.in(request)
                .flatMap(closed -> seal.open(PURPOSE, closed))
                .filter(kept ->
                        clock.instant().getEpochSecond() < kept.path("until").asLong())
                .map(kept -> new Attempt(
                        kept.path("state").asString(),
                        kept.path("nonce").asString(),
                        kept.path("verifier").asString(),
                        kept.path("redirect").asString()))
                .filter(attempt -> request.parameter("state").equals(Optional.of(attempt.state())))
                .orElseThrow(() -> LoginEndpoints.refused(
                        "this login was not started in this browser, or has expired; log in again"));
    }

    private static ApiResponse failed(BrowserOrigin site, ApiException why) {
        return site.redirect("/console/#/login?error="
                + URLEncoder.encode(why.getMessage(), StandardCharsets.UTF_8).replace("+", "%20"));
    }
}
