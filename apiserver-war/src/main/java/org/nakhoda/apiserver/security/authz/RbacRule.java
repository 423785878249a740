package org.nakhoda.apiserver.security.authz;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One PolicyRule of RBAC. Sets that are empty grant nothing, but empty {@code resourceNames} mean every name. */
public record RbacRule(
        Set<String> verbs,
        Set<String> apiGroups,
        Set<String> resources,
        Set<String> resourceNames,
        Set<String> nonResourceUrls) {
    private static final String ALL = "*";

    /** The rules of {@code cluster-admin}. */
    public static final List<RbacRule> EVERYTHING = List.of(
            new RbacRule(Set.of(ALL), Set.of(ALL), Set.of(ALL), Set.of(), Set.of()),
            new RbacRule(Set.of(ALL), Set.of(), Set.of(), Set.of(), Set.of(ALL)));

    public static RbacRule of(JsonNode rule) {
        return new RbacRule(
                strings(rule, "verbs"),
                strings(rule, "apiGroups"),
                strings(rule, "resources"),
                strings(rule, "resourceNames"),
                strings(rule, "nonResourceURLs"));
    }

    /** The rules of a Role or a ClusterRole. */
    public static List<RbacRule> listOf(JsonNode role) {
        List<RbacRule> rules = new ArrayList<>();
        role.path("rules").forEach(rule -> rules.add(of(rule)));
        return List.copyOf(rules);
    }

    private static Set<String> strings(JsonNode rule, String field) {
        Set<String> found = new LinkedHashSet<>();
        rule.path(field).forEach(element -> found.add(element.asString("")));
        // not Set.copyOf, which takes quadratic time for names that a tenant chose to have one hash code
        return Collections.unmodifiableSet(found);
    }

    public boolean permits(Attributes asked) {
        if (!matches(verbs, asked.verb())) {
            return false;
        }
        if (!asked.resourceRequest()) {
            return permitsPath(asked.path());
        }
        return matches(apiGroups, asked.group())
                && permitsResource(asked.resource(), asked.subresource())
                && (resourceNames.isEmpty() || resourceNames.contains(asked.name()));
    }

    private boolean permitsResource(String resource, String subresource) {
        if (resources.contains(ALL)) {
            return true;
        }
        return subresource.isEmpty()
                ? resources.contains(resource)
                : resources.contains(resource + "/" + subresource) || resources.contains("*/" + subresource);
    }

    private boolean permitsPath(String path) {
        for (String url : nonResourceUrls) {
            if (url.equals(ALL) || url.equals(path)) {
                return true;
            }
            if (url.endsWith(ALL) && path.startsWith(url.substring(0, url.length() - 1))) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(Set<String> set, String value) {
        return set.contains(value) || set.contains(ALL);
    }

    /**
     * Whether {@code owned} together grant everything that this rule grants: each combination of verb, group, resource and name,
     * and of verb and URL, by one of them. A tenant can write a rule with billions of combinations, so they are not listed.
     * Values that the same owned rules grant are equivalent, and only those sets of rules are combined.
     */
    public boolean coveredBy(List<RbacRule> owned) {
        Set<BitSet> byVerb = granting(owned, verbs, (rule, verb) -> matches(rule.verbs, verb));
        Set<BitSet> byGroup = granting(owned, apiGroups, (rule, group) -> matches(rule.apiGroups, group));
        Set<BitSet> byResource = granting(owned, resources, RbacRule::coversResource);
        Set<BitSet> byName = resourceNames.isEmpty()
                ? granting(owned, Set.of(ALL), (rule, any) -> rule.resourceNames.isEmpty())
                : granting(
                        owned,
                        resourceNames,
                        (rule, name) -> rule.resourceNames.isEmpty() || rule.resourceNames.contains(name));
        Set<BitSet> byUrl = granting(owned, nonResourceUrls, RbacRule::permitsPath);
        return intersections(intersections(intersections(byVerb, byGroup), byResource), byName).stream()
                        .noneMatch(BitSet::isEmpty)
                && intersections(byVerb, byUrl).stream().noneMatch(BitSet::isEmpty);
    }

    /** For each value, the indexes of the rules that grant it. */
    private static Set<BitSet> granting(
            List<RbacRule> owned, Set<String> values, BiPredicate<RbacRule, String> grants) {
        Set<BitSet> distinct = new HashSet<>();
        for (String value : values) {
            BitSet rules = new BitSet();
            for (int i = 0; i < owned.size(); i++) {
                rules.set(i, grants.test(owned.get(i), value));
            }
            distinct.add(rules);
        }
        return distinct;
    }

    private static Set<BitSet> intersections(Set<BitSet> left, Set<BitSet> right) {
        Set<BitSet> distinct = new HashSet<>();
        for (BitSet one : left) {
            for (BitSet other : right) {
                BitSet both = (BitSet) one.clone();
                both.and(other);
                distinct.add(both);
            }
        }
        return distinct;
    }

    private boolean coversResource(String resource) {
        int slash = resource.indexOf('/');
        return matches(resources, resource) || slash >= 0 && resources.contains(ALL + resource.substring(slash));
    }

    /** As it stands in a role or a rules review; empty sets are left out. */
    public ObjectNode toJson() {
        ObjectNode json = Json.object();
        put(json, "verbs", verbs);
        put(json, "apiGroups", apiGroups);
        put(json, "resources", resources);
        put(json, "resourceNames", resourceNames);
        put(json, "nonResourceURLs", nonResourceUrls);
        return json;
    }

    private static void put(ObjectNode json, String field, Set<String> values) {
        if (!values.isEmpty()) {
            var array = json.putArray(field);
            values.stream().sorted().forEach(array::add);
        }
    }

    /** As Kubernetes writes a rule in a refusal: {@code {APIGroups:[""], Resources:["pods"], Verbs:["get"]}}. */
    @Override
    public String toString() {
        List<String> fields = new ArrayList<>();
        shown(fields, "NonResourceURLs", nonResourceUrls);
        shown(fields, "APIGroups", apiGroups);
        shown(fields, "Resources", resources);
        shown(fields, "ResourceNames", resourceNames);
        shown(fields, "Verbs", verbs);
        return "{" + String.join(", ", fields) + "}";
    }

    private static void shown(List<String> fields, String name, Set<String> values) {
        if (!values.isEmpty()) {
            fields.add(name + ":"
                    + values.stream()
                            .sorted()
                            .map(v -> "\"" + v + "\"")
                            .toList()
                            .toString()
                            .replace("\", \"", "\" \""));
        }
    }
}
