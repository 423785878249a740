package org.nakhoda.apiserver.security.authz.webhook;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.apiserver.configfile.ConfigFileField;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.AuthorizerChain;
import org.nakhoda.client.metrics.MetricRegistry;

/**
 * The authorizers of Kubernetes' AuthorizationConfiguration, in its order.
 *
 * @param withoutNode the same without the node authorizer
 */
public record AuthorizationConfiguration(Authorizer all, Authorizer withoutNode) {
    private static final String NODE = "Node";
    private static final String RBAC = "RBAC";

    /** @param file if errors are reported to it, the result must not be used */
    public static AuthorizationConfiguration read(
            ConfigFileField file,
            Authorizer node,
            Authorizer rbac,
            MetricRegistry metrics,
            InstantSource clock,
            Executor executor) {
        file.requireKind("AuthorizationConfiguration", "apiserver.config.k8s.io", "v1", "v1beta1", "v1alpha1");
        file.only(List.of("apiVersion", "kind", "authorizers"));
        List<Authorizer> chain = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (ConfigFileField authorizer : file.get("authorizers").items()) {
            String name = authorizer.get("name").text();
            if (NameValidation.subdomain(name) != null || !names.add(name)) {
                authorizer.get("name").fault("must be a unique DNS subdomain, such as rbac");
            }
            authorizer.get("type").oneOf(List.of(NODE, RBAC, "Webhook")).ifPresent(type -> {
                if (type.equals("Webhook")) {
                    authorizer.only(List.of("type", "name", "webhook"));
                    WebhookSettings.read(authorizer.get("webhook"), executor)
                            .ifPresent(settings -> chain.add(new WebhookAuthorizer(name, settings, metrics, clock)));
                } else {
                    authorizer.only(List.of("type", "name"));
                    chain.add(type.equals(NODE) ? node : rbac);
                }
            });
        }
        if (Collections.frequency(chain, node) != 1 || Collections.frequency(chain, rbac) != 1) {
            file.get("authorizers")
                    .fault(
                            "must have the types Node and RBAC once each, because the cluster's own components depend on them");
        }
        return new AuthorizationConfiguration(
                new AuthorizerChain(chain),
                new AuthorizerChain(chain.stream()
                        .filter(authorizer -> !authorizer.equals(node))
                        .toList()));
    }
}
