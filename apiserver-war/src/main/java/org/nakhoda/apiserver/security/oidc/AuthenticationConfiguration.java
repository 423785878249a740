package org.nakhoda.apiserver.security.oidc;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.nakhoda.apiserver.configfile.ConfigFileField;
import org.nakhoda.apiserver.security.authn.Authenticator;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.AuthenticatorChain;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.config.settings.LoginSettings;

/** The JWT issuers and the anonymous access of Kubernetes' AuthenticationConfiguration. Tokens of other issuers are left to other authenticators. */
public final class AuthenticationConfiguration implements Authenticator {
    private record Issuer(List<String> audiences, JwtSignatures signatures, ClaimRules rules) {}

    private final Map<String, Issuer> issuers = new HashMap<>();
    private final Predicate<List<String>> anonymous;
    private final InstantSource clock;

    /**
     * @param file if errors are reported to it, the result must not be used
     * @param taken the issuers of service account tokens, and {@code oidc-issuer-url}
     */
    public AuthenticationConfiguration(
            ConfigFileField file, Set<String> taken, InstantSource clock, Executor executor) {
        this.clock = clock;
        file.requireKind("AuthenticationConfiguration", "apiserver.config.k8s.io", "v1", "v1beta1", "v1alpha1");
        file.only(List.of("apiVersion", "kind", "jwt", "anonymous"));
        for (ConfigFileField jwt : file.get("jwt").items()) {
            jwt.only(List.of("issuer", "claimValidationRules", "claimMappings", "userValidationRules"));
            ConfigFileField issuer = jwt.get("issuer");
            issuer.only(List.of("url", "discoveryURL", "certificateAuthority", "audiences", "audienceMatchPolicy"));
            Optional<URI> url = https(issuer.get("url"));
            Optional<URI> discovery =
                    issuer.get("discoveryURL").given() ? https(issuer.get("discoveryURL")) : Optional.empty();
            Optional<SSLContext> tls = tls(issuer.get("certificateAuthority"));
            List<String> audiences = audiences(issuer);
            ClaimRules rules = new ClaimRules(jwt);
            url.map(URI::toString).ifPresent(name -> {
                ProviderMetadata keys =
                        new ProviderMetadata(new OidcProviderClient(name, discovery, tls, executor), clock, executor);
                if (taken.contains(name)) {
                    issuer.get("url").fault("is already the service-account-issuer or the oidc-issuer-url");
                } else if (issuers.put(
                                name, new Issuer(audiences, new JwtSignatures(keys, LoginSettings.ALGORITHMS), rules))
                        != null) {
                    issuer.get("url").fault("is given twice");
                }
            });
        }
        this.anonymous = anonymous(file.get("anonymous"));
    }

    private static Optional<URI> https(ConfigFileField url) {
        if (!LoginSettings.isIssuer(url.text())) {
            url.fault("must be an https URL without a query");
            return Optional.empty();
        }
        return Optional.of(URI.create(url.text()));
    }

    private static Optional<SSLContext> tls(ConfigFileField pem) {
        try {
            return pem.text().isEmpty()
                    ? Optional.empty()
                    : Optional.of(OidcProviderClient.trusting(pem.text().getBytes(StandardCharsets.UTF_8)));
        } catch (IOException | GeneralSecurityException e) {
            pem.fault("must be PEM certificates");
            return Optional.empty();
        }
    }

    private static List<String> audiences(ConfigFileField issuer) {
        List<String> audiences = issuer.get("audiences").items().stream()
                .map(ConfigFileField::requiredText)
                .toList();
        if (audiences.isEmpty()) {
            issuer.get("audiences").fault("must have at least one audience");
        }
        if (audiences.size() > 1 || issuer.get("audienceMatchPolicy").given()) {
            issuer.get("audienceMatchPolicy").oneOf(List.of("MatchAny"));
        }
        return audiences;
    }

    private static Predicate<List<String>> anonymous(ConfigFileField anonymous) {
        if (!anonymous.given()) {
            return AuthenticatorChain.DEFAULT_ANONYMOUS;
        }
        anonymous.only(List.of("enabled", "conditions"));
        boolean enabled = anonymous.get("enabled").flag(false);
        Set<String> paths = new HashSet<>();
        for (ConfigFileField condition : anonymous.get("conditions").items()) {
            condition.only(List.of("path"));
            paths.add(condition.get("path").requiredText());
        }
        if (!enabled && !paths.isEmpty()) {
            anonymous.get("conditions").fault("needs enabled: true");
        }
        return path -> enabled && (paths.isEmpty() || paths.contains("/" + String.join("/", path)));
    }

    /** Whether a request without credentials for this path is authorized as {@code system:anonymous}, instead of getting 401. */
    public boolean allowsAnonymous(List<String> path) {
        return anonymous.test(path);
    }

    @Override
    public Optional<UserInfo> authenticate(Credentials credentials) {
        if (credentials.bearerToken() == null) {
            return Optional.empty();
        }
        JwtClaims claims = JwtClaims.of(credentials.bearerToken());
        return Optional.ofNullable(issuers.get(claims.text("iss"))).map(issuer -> {
            claims.requireValid(issuer.audiences, clock.instant());
            // first, so that expressions never run on what a stranger has written
            issuer.signatures.verify(credentials.bearerToken());
            return issuer.rules.user(claims);
        });
    }

    @Override
    public boolean mayWait(Credentials credentials) {
        return credentials.bearerToken() != null
                && issuers.containsKey(JwtClaims.of(credentials.bearerToken()).text("iss"));
    }
}
