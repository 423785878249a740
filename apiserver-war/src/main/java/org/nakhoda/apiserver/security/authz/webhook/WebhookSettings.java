package org.nakhoda.apiserver.security.authz.webhook;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.nakhoda.api.cel.JsonExpression;
import org.nakhoda.apiserver.configfile.ConfigFileField;
import org.nakhoda.apiserver.configfile.WebhookKubeconfig;
import org.nakhoda.apiserver.configfile.WebhookServer;

/**
 * One webhook of an AuthorizationConfiguration.
 *
 * @param authorizedTtl zero if such decisions are not cached, as is {@code unauthorizedTtl}
 * @param version of the SubjectAccessReview
 */
record WebhookSettings(
        WebhookServer server,
        Duration timeout,
        Duration authorizedTtl,
        Duration unauthorizedTtl,
        String version,
        boolean deniesOnFailure,
        List<JsonExpression> matchConditions) {
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_CONDITIONS = 64;

    /** @return empty, or of no use, if errors were reported */
    static Optional<WebhookSettings> read(ConfigFileField webhook, Executor executor) {
        webhook.only(List.of(
                "timeout",
                "authorizedTTL",
                "unauthorizedTTL",
                "cacheAuthorizedRequests",
                "cacheUnauthorizedRequests",
                "subjectAccessReviewVersion",
                "matchConditionSubjectAccessReviewVersion",
                "failurePolicy",
                "connectionInfo",
                "matchConditions"));
        Duration timeout = webhook.get("timeout").duration(MAX_TIMEOUT);
        if (!webhook.get("timeout").given() || timeout.compareTo(MAX_TIMEOUT) > 0) {
            webhook.get("timeout").fault("is required, and must be 30s or less");
        }
        Duration authorized = webhook.get("cacheAuthorizedRequests").flag(true)
                ? webhook.get("authorizedTTL").duration(Duration.ofMinutes(5))
                : Duration.ZERO;
        Duration unauthorized = webhook.get("cacheUnauthorizedRequests").flag(true)
                ? webhook.get("unauthorizedTTL").duration(Duration.ofSeconds(30))
                : Duration.ZERO;
        String version = webhook.get("subjectAccessReviewVersion")
                .oneOf(List.of("v1", "v1beta1"))
                .orElse("");
        boolean denies = webhook.get("failurePolicy")
                .oneOf(List.of("NoOpinion", "Deny"))
                .orElse("")
                .equals("Deny");
        List<JsonExpression> conditions = matchConditions(webhook);
        return server(webhook.get("connectionInfo"), executor)
                .map(server ->
                        new WebhookSettings(server, timeout, authorized, unauthorized, version, denies, conditions));
    }

    private static List<JsonExpression> matchConditions(ConfigFileField webhook) {
        List<ConfigFileField> conditions = webhook.get("matchConditions").items();
        if (conditions.size() > MAX_CONDITIONS) {
            webhook.get("matchConditions").fault("must have at most " + MAX_CONDITIONS + " items");
        }
        if (!conditions.isEmpty()) {
            webhook.get("matchConditionSubjectAccessReviewVersion").oneOf(List.of("v1"));
        }
        conditions.forEach(condition -> condition.only(List.of("expression")));
        return conditions.stream()
                .flatMap(condition -> condition.get("expression").condition("request").stream())
                .toList();
    }

    private static Optional<WebhookServer> server(ConfigFileField connection, Executor executor) {
        connection.only(List.of("type", "kubeConfigFile"));
        connection.get("type").oneOf(List.of("KubeConfigFile"));
        ConfigFileField file = connection.get("kubeConfigFile");
        if (!file.text().startsWith("/")) {
            file.fault("must be an absolute path");
            return Optional.empty();
        }
        return WebhookKubeconfig.read(Path.of(file.text()), executor, file::fault);
    }
}
