package org.nakhoda.apiserver.security.serviceaccount;

import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.config.settings.AccessSettings;
import org.nakhoda.config.settings.Settings;

/**
 * The issuers and audiences of service account tokens.
 *
 * @param accepted the first is named in new tokens
 * @param audiences those of the API, and the default of new tokens
 */
public record TokenIssuers(List<String> accepted, List<String> audiences, String jwksUri) {
    /** The built-in issuer is always accepted, so that setting another one does not invalidate the tokens of running pods. */
    public static TokenIssuers of(Settings settings) {
        AccessSettings access = settings.access();
        List<String> issuers = Stream.concat(
                        access.issuers().stream(),
                        Stream.of("https://kubernetes.default.svc." + settings.clusterDomain()))
                .distinct()
                .toList();
        return new TokenIssuers(
                issuers,
                access.audiences().isEmpty() ? issuers : access.audiences(),
                access.jwksUri().isEmpty()
                        ? issuers.get(0).replaceFirst("/$", "") + "/openid/v1/jwks"
                        : access.jwksUri());
    }

    public String current() {
        return accepted.get(0);
    }
}
