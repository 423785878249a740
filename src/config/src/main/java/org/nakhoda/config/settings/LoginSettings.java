package org.nakhoda.config.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * How people log in.
 *
 * @param sessionIdle a session of the console ends when it was not used for so long
 * @param sessionLifetime and so long after it began in any case
 */
public record LoginSettings(Duration sessionIdle, Duration sessionLifetime, Oidc oidc) {
    public static final List<String> ALGORITHMS =
            List.of("RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "PS256", "PS384", "PS512");

    /** The parameters of the authorization request on which the code flow depends. */
    private static final Set<String> OWN_PARAMETERS = Set.of(
            "response_type",
            "response_mode",
            "client_id",
            "redirect_uri",
            "scope",
            "state",
            "nonce",
            "code_challenge",
            "code_challenge_method");

    /**
     * OpenID Connect, under the names of kube-apiserver's flags. Texts are empty where nothing is set.
     *
     * @param usernamePrefix as it is set; see {@link #prefixOfNames}
     */
    public record Oidc(
            String issuer,
            String clientId,
            Optional<Path> clientSecretFile,
            Optional<Path> caFile,
            String usernameClaim,
            String usernamePrefix,
            String groupsClaim,
            String groupsPrefix,
            Map<String, String> requiredClaims,
            List<String> algorithms,
            List<String> scopes,
            Map<String, String> authParameters) {

        public boolean on() {
            return !issuer.isEmpty();
        }

        /** Unless another is set, the issuer stands before names, which might be those of the cluster's own users. */
        public String prefixOfNames() {
            if (usernamePrefix.isEmpty()) {
                return usernameClaim.equals("email") ? "" : issuer + "#";
            }
            return usernamePrefix.equals("-") ? "" : usernamePrefix;
        }
    }

    static LoginSettings read(SettingsReader reader, List<String> faults) {
        Oidc oidc = new Oidc(
                reader.text(Setting.OIDC_ISSUER_URL),
                reader.text(Setting.OIDC_CLIENT_ID),
                reader.file(Setting.OIDC_CLIENT_SECRET_FILE),
                reader.file(Setting.OIDC_CA_FILE),
                reader.text(Setting.OIDC_USERNAME_CLAIM),
                reader.text(Setting.OIDC_USERNAME_PREFIX),
                reader.text(Setting.OIDC_GROUPS_CLAIM),
                reader.text(Setting.OIDC_GROUPS_PREFIX),
                pairs(reader, Setting.OIDC_REQUIRED_CLAIM, faults),
                words(reader, Setting.OIDC_SIGNING_ALGS),
                words(reader, Setting.OIDC_SCOPES),
                pairs(reader, Setting.OIDC_AUTH_PARAMETERS, faults));
        if (oidc.on() && !isIssuer(oidc.issuer())) {
            faults.add("oidc-issuer-url: \"" + oidc.issuer()
                    + "\" is not an https URL without query, such as https://login.example.com/realms/main");
        }
        if (oidc.on() == oidc.clientId().isEmpty()) {
            faults.add((oidc.on() ? "oidc-client-id" : "oidc-issuer-url")
                    + ": is missing: OpenID Connect needs both oidc-issuer-url and oidc-client-id");
        }
        if (oidc.algorithms().isEmpty() || !ALGORITHMS.containsAll(oidc.algorithms())) {
            faults.add("oidc-signing-algs: \"" + reader.text(Setting.OIDC_SIGNING_ALGS) + "\" must be one or more of "
                    + String.join(", ", ALGORITHMS));
        }
        if (!oidc.scopes().contains("openid")) {
            faults.add("oidc-scopes: must include openid, or the provider issues no ID token");
        }
        for (String name : oidc.authParameters().keySet()) {
            if (OWN_PARAMETERS.contains(name)) {
                faults.add("oidc-auth-parameters: " + name + " is set by the console and cannot be changed here");
            }
        }
        return new LoginSettings(
                reader.duration(Setting.SESSION_IDLE), reader.duration(Setting.SESSION_LIFETIME), oidc);
    }

    /** Whether it is an https URL without user, query or fragment, as OpenID Connect requires of an issuer. */
    public static boolean isIssuer(String text) {
        try {
            URI url = new URI(text);
            return "https".equals(url.getScheme())
                    && url.getHost() != null
                    && url.getUserInfo() == null
                    && url.getQuery() == null
                    && url.getFragment() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static List<String> words(SettingsReader reader, Setting setting) {
        return Arrays.stream(reader.text(setting).split(",", -1))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static Map<String, String> pairs(SettingsReader reader, Setting setting, List<String> faults) {
        Map<String, String> pairs = new TreeMap<>();
        for (String word : words(reader, setting)) {
            int equals = word.indexOf('=');
            if (equals > 0) {
                pairs.put(
                        word.substring(0, equals).strip(),
                        word.substring(equals + 1).strip());
            } else {
                faults.add(setting.key() + ": \"" + word + "\" is not NAME=VALUE");
            }
        }
        return Collections.unmodifiableMap(pairs);
    }
}
