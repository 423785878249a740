package org.nakhoda.apiserver.security.oidc;

import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.config.settings.LoginSettings.Oidc;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The claims of a JWT, whoever has signed it. */
public record JwtClaims(JsonNode json) {
    /** How far the provider's clock may be ahead, as in Kubernetes. */
    private static final Duration LEEWAY = Duration.ofMinutes(5);

    /** The year 9998. */
    private static final double LAST_SECOND = 253_370_000_000d;

    /** None, if it is no JWT. */
    public static JwtClaims of(String token) {
        int from = token.indexOf('.') + 1;
        int to = token.lastIndexOf('.');
        try {
            return new JwtClaims(
                    from < to ? Json.parse(Base64.getUrlDecoder().decode(token.substring(from, to))) : Json.object());
        } catch (IllegalArgumentException | JacksonException e) {
            return new JwtClaims(Json.object());
        }
    }

    /** Empty if there is no such text. */
    String text(String name) {
        return json.path(name).stringValue("");
    }

    public Optional<Instant> expires() {
        return time("exp");
    }

    private Optional<Instant> time(String name) {
        return json.optional(name)
                .filter(JsonNode::isNumber)
                .map(seconds -> Instant.ofEpochSecond((long)
                        Math.max(0, Math.min(LAST_SECOND, seconds.numberValue().doubleValue()))));
    }

    /** @throws ApiException UNAUTHORIZED unless they are those of a good ID token */
    IdTokenAuthenticator.Identity identity(Oidc settings, Instant now) {
        if (!text("iss").equals(settings.issuer())) {
            throw refused("is not issued by " + settings.issuer());
        }
        Instant expires = requireValid(List.of(settings.clientId()), now);
        settings.requiredClaims().forEach((name, value) -> {
            if (!value.equals(json.path(name).stringValue(null))) {
                throw refused("lacks the required claim " + name + "=" + value);
            }
        });
        return new IdTokenAuthenticator.Identity(user(settings), expires, text("sub"), text("nonce"));
    }

    /**
     * @return when the token expires
     * @throws ApiException UNAUTHORIZED unless it is valid now, for one of the audiences
     */
    Instant requireValid(List<String> audiences, Instant now) {
        if (texts("aud").stream().noneMatch(audiences::contains)) {
            throw refused("is not meant for the client " + String.join(" or ", audiences));
        }
        Instant expires = expires().filter(now::isBefore).orElseThrow(() -> refused("has expired"));
        if (time("nbf").filter(now.plus(LEEWAY)::isBefore).isPresent()) {
            throw refused("is not valid yet");
        }
        return expires;
    }

    String userName(String claim) {
        String name = text(claim);
        if (name.isEmpty()) {
            throw refused("has no claim " + claim + " for the user name");
        }
        if (claim.equals("email")
                && json.has("email_verified")
                && !json.path("email_verified").booleanValue(false)) {
            throw refused("has an unverified email");
        }
        return name;
    }

    /** The extra attribute by which the audit log identifies the token. */
    Map<String, List<String>> credentialId() {
        return text("jti").isEmpty()
                ? Map.of()
                : Map.of("authentication.kubernetes.io/credential-id", List.of("JTI=" + text("jti")));
    }

    private UserInfo user(Oidc settings) {
        String name = userName(settings.usernameClaim());
        Set<String> groups = new LinkedHashSet<>();
        if (!settings.groupsClaim().isEmpty()) {
            texts(settings.groupsClaim()).forEach(group -> groups.add(settings.groupsPrefix() + group));
        }
        groups.add(UserInfo.GROUP_AUTHENTICATED);
        return new UserInfo(settings.prefixOfNames() + name, "", Collections.unmodifiableSet(groups), credentialId());
    }

    /** Of a claim that is one text or a list of them. */
    List<String> texts(String name) {
        JsonNode claim = json.path(name);
        if (claim.isMissingNode() || claim.isNull()) {
            return List.of();
        }
        List<JsonNode> values = claim.isArray() ? claim.valueStream().toList() : List.of(claim);
        if (!values.stream().allMatch(JsonNode::isString)) {
            throw refused("has a claim " + name + " that is neither a string nor a list of strings");
        }
        return values.stream().map(JsonNode::stringValue).toList();
    }

    static ApiException refused(String why) {
        return ApiException.of(Reason.UNAUTHORIZED, "the ID token " + why);
    }
}
