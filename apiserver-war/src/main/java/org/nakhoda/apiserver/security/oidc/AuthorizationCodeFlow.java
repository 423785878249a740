package org.nakhoda.apiserver.security.oidc;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.console.session.LoginCredential;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.config.settings.LoginSettings.Oidc;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Gets ID tokens from the provider: by the authorization code flow (OpenID Connect Core 1.0, section 3.1) with PKCE (RFC 7636), and by
 * refresh tokens. Each method throws UNAUTHORIZED where the provider or its token says no, and SERVICE_UNAVAILABLE where it is silent.
 */
public final class AuthorizationCodeFlow {
    private static final Logger LOG = LoggerFactory.getLogger(AuthorizationCodeFlow.class);
    private static final String OFFLINE = "offline_access";

    /**
     * The errors after which only a new login helps. RFC 6749, section 5.2, has {@code invalid_grant} for that. Dex answers
     * {@code invalid_request} instead, and other providers use the errors of the authorization endpoint.
     */
    private static final Set<String> REFRESH_REFUSED = Set.of(
            "invalid_grant",
            "invalid_request",
            "access_denied",
            "interaction_required",
            "login_required",
            "consent_required");

    private final OidcProviderClient provider;
    private final Oidc settings;
    private final IdTokenAuthenticator tokens;

    /** What one login has to remember while the person is at the provider. All but the address are secrets that are new. */
    public record Attempt(String state, String nonce, String verifier, String redirectUri) {}

    /** @throws IllegalArgumentException if the file of the client's secret cannot be read */
    public AuthorizationCodeFlow(OidcProviderClient provider, IdTokenAuthenticator tokens) {
        this.provider = provider;
        this.settings = tokens.settings();
        this.tokens = tokens;
        secret();
    }

    /** Read each time, so that it can be replaced while the master runs. */
    private Optional<String> secret() {
        return settings.clientSecretFile().map(file -> {
            try {
                return Files.readString(file).strip();
            } catch (IOException e) {
                throw new IllegalArgumentException("oidc-client-secret-file " + file + ": cannot be read: " + e, e);
            }
        });
    }

    /** Where the browser is sent. */
    public String address(Attempt attempt) {
        JsonNode description = tokens.published().known().description();
        List<String> scopes = new ArrayList<>(settings.scopes());
        if (lacks(description, "scopes_supported", OFFLINE)) {
            scopes.remove(OFFLINE);
        }
        URI endpoint = provider.endpoint(description, "authorization_endpoint");
        Map<String, String> parameters = new HashMap<>(settings.authParameters());
        parameters.putAll(Map.of(
                "response_type", "code",
                "client_id", settings.clientId(),
                "redirect_uri", attempt.redirectUri(),
                "scope", String.join(" ", scopes),
                "state", attempt.state(),
                "nonce", attempt.nonce(),
                "code_challenge", SessionCipher.text(SessionCipher.digest(attempt.verifier())),
                "code_challenge_method", "S256"));
        return endpoint + (endpoint.getRawQuery() == null ? "?" : "&") + form(parameters);
    }

    /** Whether the provider lists what it has, and this is not among it. */
    private static boolean lacks(JsonNode description, String list, String wanted) {
        return description.has(list)
                && description.path(list).valueStream().noneMatch(one -> wanted.equals(one.stringValue("")));
    }

    /** @param code with which the browser has come back */
    public LoginCredential finish(Attempt attempt, String code) {
        JsonNode granted = granted(grant(Map.of(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "redirect_uri",
                attempt.redirectUri(),
                "code_verifier",
                attempt.verifier())));
        IdTokenAuthenticator.Identity identity = identity(granted);
        if (!identity.nonce().equals(attempt.nonce())) {
            throw JwtClaims.refused("was issued for a different login");
        }
        return proof(identity, granted, "");
    }

    /** UNAUTHORIZED ends the session, so it is thrown only if the provider itself has refused this person's refresh token. */
    public LoginCredential refresh(LoginCredential expired) {
        OidcProviderClient.Answer answer =
                grant(Map.of("grant_type", "refresh_token", "refresh_token", expired.refreshToken()));
        boolean succeeded = answer.status() == OidcProviderClient.OK
                && answer.json().isObject()
                && !answer.json().has("error");
        if (!succeeded && !REFRESH_REFUSED.contains(answer.json().path("error").stringValue(""))) {
            ApiException failure = provider.unavailable("did not refresh a token: " + error(answer));
            LOG.warn("Failed to refresh a console session, which is kept: {}", failure.getMessage());
            throw failure;
        }
        JsonNode granted = granted(answer);
        IdTokenAuthenticator.Identity identity = identity(granted);
        if (!identity.subject().equals(JwtClaims.of(expired.token()).text("sub"))) {
            throw JwtClaims.refused("is for a different subject than the previous one");
        }
        return proof(identity, granted, expired.refreshToken());
    }

    private IdTokenAuthenticator.Identity identity(JsonNode granted) {
        return tokens.verify(granted.path("id_token").stringValue(""));
    }

    private static LoginCredential proof(
            IdTokenAuthenticator.Identity identity, JsonNode granted, String lastRefreshToken) {
        return new LoginCredential(
                identity.user(),
                granted.path("id_token").stringValue(),
                granted.path("refresh_token").stringValue(lastRefreshToken),
                identity.expires());
    }

    private OidcProviderClient.Answer grant(Map<String, String> asked) {
        JsonNode description = tokens.published().known().description();
        Map<String, String> fields = new HashMap<>(asked);
        HttpRequest.Builder request = HttpRequest.newBuilder(provider.endpoint(description, "token_endpoint"))
                .header("Content-Type", "application/x-www-form-urlencoded");
        Optional<String> secret = secret();
        if (secret.isPresent() && !lacks(description, "token_endpoint_auth_methods_supported", "client_secret_basic")) {
            String pair = encoded(settings.clientId()) + ":" + encoded(secret.get());
            request.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
        } else {
            fields.put("client_id", settings.clientId());
            secret.ifPresent(value -> fields.put("client_secret", value));
        }
        OidcProviderClient.Answer answer =
                provider.send(request.POST(HttpRequest.BodyPublishers.ofString(form(fields))));
        if (answer.status() == Reason.TOO_MANY_REQUESTS.code() || answer.status() >= Reason.INTERNAL_ERROR.code()) {
            throw provider.unavailable("responded with status " + answer.status());
        }
        return answer;
    }

    private static JsonNode granted(OidcProviderClient.Answer answer) {
        if (!answer.json().path("id_token").isString()) {
            throw ApiException.of(Reason.UNAUTHORIZED, "the provider returned no ID token: " + error(answer));
        }
        return answer.json();
    }

    private static String error(OidcProviderClient.Answer answer) {
        return (answer.json().path("error").stringValue("status " + answer.status()) + " "
                        + answer.json().path("error_description").stringValue(""))
                .replaceAll("\\p{Cntrl}+", " ")
                .strip();
    }

    private static String form(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .map(field -> encoded(field.getKey()) + "=" + encoded(field.getValue()))
                        .collect(Collectors.joining("&"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
