package org.nakhoda.apiserver.security.audit;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.apiserver.configfile.ConfigFileField;

/** Reads and validates an audit policy. An unknown field is a fault: a misspelt matcher would make its rule match everything. */
final class AuditPolicyFile {
    private static final List<String> OF_POLICY =
            List.of("apiVersion", "kind", "metadata", "rules", "omitStages", "omitManagedFields");
    private static final List<String> OF_RULE = List.of(
            "level",
            "users",
            "userGroups",
            "verbs",
            "resources",
            "namespaces",
            "nonResourceURLs",
            "omitStages",
            "omitManagedFields");
    private static final List<String> OF_GROUP = List.of("group", "resources", "resourceNames");

    private AuditPolicyFile() {}

    /** @return of no use if there were faults */
    static AuditPolicy read(Path file, Consumer<String> faults) {
        return ConfigFileField.read(file, faults).map(AuditPolicyFile::policy).orElse(AuditPolicy.NONE);
    }

    private static AuditPolicy policy(ConfigFileField policy) {
        policy.only(OF_POLICY);
        policy.get("apiVersion").oneOf(List.of(AuditEventFields.API_VERSION));
        policy.get("kind").oneOf(List.of("Policy"));
        AuditDecision general = treatment(policy, AuditLevel.NONE, AuditDecision.NONE);
        List<ConfigFileField> rules = policy.get("rules").items();
        if (rules.isEmpty()) {
            policy.get("rules").fault("must have at least one rule, such as {level: Metadata}");
        }
        return new AuditPolicy(rules.stream().map(rule -> rule(rule, general)).toList());
    }

    private static AuditDecision treatment(ConfigFileField owner, AuditLevel level, AuditDecision general) {
        Set<AuditStage> omitted = EnumSet.noneOf(AuditStage.class);
        omitted.addAll(general.omittedStages());
        for (ConfigFileField stage : owner.get("omitStages").items()) {
            stage.oneOf(List.of(AuditStage.values())).ifPresent(omitted::add);
        }
        return new AuditDecision(level, omitted, owner.get("omitManagedFields").flag(general.omitsManagedFields()));
    }

    private static AuditPolicyRule rule(ConfigFileField field, AuditDecision general) {
        field.only(OF_RULE);
        AuditLevel level =
                field.get("level").oneOf(List.of(AuditLevel.values())).orElse(AuditLevel.NONE);
        ConfigFileField urls = field.get("nonResourceURLs");
        AuditPolicyRule rule = new AuditPolicyRule(
                treatment(field, level, general),
                field.get("users").texts(),
                field.get("userGroups").texts(),
                field.get("verbs").texts(),
                field.get("namespaces").texts(),
                field.get("resources").items().stream()
                        .map(AuditPolicyFile::group)
                        .toList(),
                urls.items().stream().map(AuditPolicyFile::url).toList());
        boolean ofResources = !rule.resources().isEmpty() || !rule.namespaces().isEmpty();
        if (ofResources && !rule.nonResourceUrls().isEmpty()) {
            urls.fault("cannot be combined with resources or namespaces: use two rules");
        }
        return rule;
    }

    private static AuditPolicyRule.GroupResources group(ConfigFileField field) {
        field.only(OF_GROUP);
        String group = field.get("group").text();
        if (!group.isEmpty() && !group.equals(AuditPolicyRule.ANY) && NameValidation.subdomain(group) != null) {
            field.get("group").fault("\"" + group + "\" must be an API group without a version, such as apps");
        }
        List<String> resources = field.get("resources").texts();
        List<String> names = field.get("resourceNames").texts();
        if (resources.isEmpty() && !names.isEmpty()) {
            field.get("resourceNames").fault("requires resources");
        }
        return new AuditPolicyRule.GroupResources(group, resources, names);
    }

    private static String url(ConfigFileField field) {
        String url = field.text();
        int star = url.indexOf(AuditPolicyRule.ANY);
        if (!url.equals(AuditPolicyRule.ANY) && !url.startsWith("/") || star >= 0 && star < url.length() - 1) {
            field.fault("\"" + url + "\" must start with / and may have a * only at the end");
        }
        return url;
    }
}
