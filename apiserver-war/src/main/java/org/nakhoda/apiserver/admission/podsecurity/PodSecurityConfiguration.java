package org.nakhoda.apiserver.admission.podsecurity;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.apiserver.configfile.ConfigFileField;
import tools.jackson.databind.JsonNode;

/** The levels of namespaces without labels, and what is exempt from all checks. */
public final class PodSecurityConfiguration {
    public static final PodSecurityConfiguration DEFAULT =
            new PodSecurityConfiguration(NamespacePolicy.NONE, Set.of(), Set.of(), Set.of());

    private final NamespacePolicy defaults;
    private final Set<String> users;
    private final Set<String> runtimeClasses;
    private final Set<String> namespaces;

    private PodSecurityConfiguration(
            NamespacePolicy defaults, Set<String> users, Set<String> runtimeClasses, Set<String> namespaces) {
        this.defaults = defaults;
        this.users = users;
        this.runtimeClasses = runtimeClasses;
        this.namespaces = namespaces;
    }

    /** @param config if errors are reported to it, the result must not be used */
    public static PodSecurityConfiguration read(ConfigFileField config) {
        config.requireKind(
                "PodSecurityConfiguration", "pod-security.admission.config.k8s.io", "v1", "v1beta1", "v1alpha1");
        config.only(List.of("apiVersion", "kind", "defaults", "exemptions"));
        ConfigFileField defaults = config.get("defaults");
        defaults.only(List.of("enforce", "enforce-version", "audit", "audit-version", "warn", "warn-version"));
        ConfigFileField exemptions = config.get("exemptions");
        exemptions.only(List.of("usernames", "runtimeClasses", "namespaces"));
        return new PodSecurityConfiguration(
                new NamespacePolicy(
                        level(defaults, "enforce"), level(defaults, "audit"), level(defaults, "warn"), List.of()),
                names(exemptions.get("usernames")),
                names(exemptions.get("runtimeClasses")),
                names(exemptions.get("namespaces")));
    }

    private static Set<String> names(ConfigFileField list) {
        return list.items().stream().map(ConfigFileField::requiredText).collect(Collectors.toUnmodifiableSet());
    }

    private static VersionedSecurityLevel level(ConfigFileField defaults, String mode) {
        ConfigFileField level = defaults.get(mode);
        ConfigFileField version = defaults.get(mode + "-version");
        OptionalInt minor = VersionedSecurityLevel.version(version.given() ? version.text() : "latest");
        if (minor.isEmpty()) {
            version.fault("must be latest or a version such as v1.37");
        }
        return new VersionedSecurityLevel(
                (level.given() ? level.oneOf(List.of(PodSecurityLevel.values())) : Optional.<PodSecurityLevel>empty())
                        .orElse(PodSecurityLevel.PRIVILEGED),
                minor.orElse(VersionedSecurityLevel.LATEST));
    }

    NamespacePolicy policy(Map<String, String> namespaceLabels) {
        return NamespacePolicy.of(namespaceLabels, defaults);
    }

    boolean exemptsNamespace(String namespace) {
        return namespaces.contains(namespace);
    }

    boolean exemptsRuntimeClass(JsonNode pod) {
        return runtimeClasses.contains(pod.path("spec").path("runtimeClassName").asString(""));
    }

    /** The value of the audit annotation {@code exempt}; empty if the pod or template is checked. */
    Optional<String> exemption(String namespace, String user, JsonNode pod) {
        if (exemptsNamespace(namespace)) {
            return Optional.of("namespace");
        }
        if (users.contains(user)) {
            return Optional.of("user");
        }
        return exemptsRuntimeClass(pod) ? Optional.of("runtimeClass") : Optional.empty();
    }
}
