package org.nakhoda.apiserver.audit;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.nakhoda.api.validation.NameValidation;

/** Reads and checks a policy. An unknown field is a fault: a misspelt matcher would make its rule match everything. */
final class PolicyFile {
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

    private PolicyFile() {}

    /** @return of no use if there were faults */
    static AuditPolicy read(Path file, Consumer<String> faults) {
        return Field.read(file, faults).map(PolicyFile::policy).orElse(AuditPolicy.NONE);
    }

    private static AuditPolicy policy(Field policy) {
        policy.only(OF_POLICY);
        policy.get("apiVersion").oneOf(List.of(EventFields.API_VERSION));
        policy.get("kind").oneOf(List.of("Policy"));
        Treatment general = treatment(policy, Level.NONE, Treatment.NONE);
        List<Field> rules = policy.get("rules").items();
        if (rules.isEmpty()) {
            policy.get("rules").fault("must have at least one rule, such as {level: Metadata}");
        }
        return new AuditPolicy(rules.stream().map(rule -> rule(rule, general)).toList());
    }

    private static Treatment treatment(Field owner, Level level, Treatment general) {
        Set<Stage> omitted = EnumSet.noneOf(Stage.class);
        omitted.addAll(general.omittedStages());
        for (Field stage : owner.get("omitStages").items()) {
            stage.oneOf(List.of(Stage.values())).ifPresent(omitted::add);
        }
        return new Treatment(level, omitted, owner.get("omitManagedFields").flag(general.omitsManagedFields()));
    }

    private static PolicyRule rule(Field field, Treatment general) {
        field.only(OF_RULE);
        Level level = field.get("level").oneOf(List.of(Level.values())).orElse(Level.NONE);
        Field urls = field.get("nonResourceURLs");
        PolicyRule rule = new PolicyRule(
                treatment(field, level, general),
                field.get("users").texts(),
                field.get("userGroups").texts(),
                field.get("verbs").texts(),
                field.get("namespaces").texts(),
                field.get("resources").items().stream().map(PolicyFile::group).toList(),
                urls.items().stream().map(PolicyFile::url).toList());
        boolean ofResources = !rule.resources().isEmpty() || !rule.namespaces().isEmpty();
        if (ofResources && !rule.nonResourceUrls().isEmpty()) {
            urls.fault("cannot stand beside resources or namespaces: make two rules");
        }
        return rule;
    }

    private static PolicyRule.GroupResources group(Field field) {
        field.only(OF_GROUP);
        String group = field.get("group").text();
        if (!group.isEmpty() && !group.equals(PolicyRule.ANY) && NameValidation.subdomain(group) != null) {
            field.get("group").fault("\"" + group + "\" must be an API group without a version, such as apps");
        }
        List<String> resources = field.get("resources").texts();
        List<String> names = field.get("resourceNames").texts();
        if (resources.isEmpty() && !names.isEmpty()) {
            field.get("resourceNames").fault("needs resources beside it");
        }
        return new PolicyRule.GroupResources(group, resources, names);
    }

    private static String url(Field field) {
        String url = field.text();
        int star = url.indexOf(PolicyRule.ANY);
        if (!url.equals(PolicyRule.ANY) && !url.startsWith("/") || star >= 0 && star < url.length() - 1) {
            field.fault("\"" + url + "\" must begin with / and may have a * at its end only");
        }
        return url;
    }
}
