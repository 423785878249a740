package org.nakhoda.api.admissionregistration;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.core.SelectorValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Which writes a webhook or a policy is about. */
final class MatchRulesValidation {
    private static final List<String> OPERATIONS = List.of("*", "CONNECT", "CREATE", "DELETE", "UPDATE");
    private static final List<String> SCOPES = List.of("*", "Cluster", "Namespaced");

    private MatchRulesValidation() {}

    static void setDefaults(JsonNode rules) {
        for (ObjectNode rule : JsonTreeAccessors.objects(rules)) {
            JsonTreeAccessors.defaultChoice(rule, "scope", "*");
        }
    }

    static void validate(JsonNode rules, FieldPath path, FieldErrors errors) {
        int index = 0;
        for (ObjectNode rule : JsonTreeAccessors.objects(rules)) {
            FieldPath at = path.index(index++);
            for (String field : List.of("operations", "apiGroups", "apiVersions", "resources")) {
                JsonNode values = rule.path(field);
                if (JsonTreeAccessors.isEmpty(values)) {
                    errors.required(at.child(field), "");
                } else if (!field.equals("resources")) {
                    wildcard(values, at.child(field), errors);
                }
            }
            each(rule.path("operations"), at.child("operations"), errors, true);
            each(rule.path("apiVersions"), at.child("apiVersions"), errors, false);
            resources(rule.path("resources"), at.child("resources"), errors);
            ValueValidation.oneOf(rule, "scope", SCOPES, at, errors);
        }
    }

    private static void wildcard(JsonNode values, FieldPath path, FieldErrors errors) {
        for (JsonNode value : values) {
            if (values.size() > 1 && value.asString("").equals("*")) {
                errors.invalid(path, values, "if '*' is present, must not specify other " + noun(path.toString()));
                return;
            }
        }
    }

    private static String noun(String path) {
        return switch (path.substring(path.lastIndexOf('.') + 1)) {
            case "operations" -> "operations";
            case "apiGroups" -> "API groups";
            default -> "API versions";
        };
    }

    private static void each(JsonNode values, FieldPath path, FieldErrors errors, boolean operations) {
        int index = 0;
        for (JsonNode value : values) {
            String text = value.asString("");
            if (operations && !OPERATIONS.contains(text)) {
                errors.notSupported(path.index(index), value, OPERATIONS);
            } else if (!operations && text.isEmpty()) {
                errors.required(path.index(index), "");
            }
            index++;
        }
    }

    /**
     * {@code pods}, {@code pods/status}, {@code pods/*}, {@code *}{@code /scale}, {@code *} for all that are no subresources, or
     * everything. What one of them includes must not be said beside it.
     */
    private static void resources(JsonNode resources, FieldPath path, FieldErrors errors) {
        Set<String> wholes = new HashSet<>();
        Set<String> parts = new HashSet<>();
        boolean whole = false;
        boolean allWholes = false;
        boolean everything = false;
        int index = 0;
        for (JsonNode resource : resources) {
            String text = resource.asString("");
            FieldPath at = path.index(index++);
            int slash = text.indexOf('/');
            allWholes |= text.equals("*");
            everything |= text.equals("*/*");
            whole |= slash < 0 && !text.equals("*");
            if (text.isEmpty()) {
                errors.required(at, "");
            } else if (slash >= 0) {
                included(text, text.substring(0, slash) + "/*", wholes, at, errors);
                included(text, "*/" + text.substring(slash + 1), parts, at, errors);
            }
        }
        if (everything && resources.size() > 1) {
            errors.invalid(path, resources, "if '*/*' is present, must not specify other resources");
        }
        if (allWholes && whole) {
            errors.invalid(path, resources, "if '*' is present, must not specify other resources without subresources");
        }
    }

    private static void included(String resource, String by, Set<String> seen, FieldPath at, FieldErrors errors) {
        if (seen.contains(by)) {
            errors.invalid(at, resource, "if '" + by + "' is present, must not specify " + resource);
        } else if (resource.equals(by)) {
            seen.add(by);
        }
    }

    /** The part of a policy that says what it is about, with its defaults. */
    static void setPolicyDefaults(JsonNode match) {
        if (match instanceof ObjectNode constraints) {
            JsonTreeAccessors.defaultChoice(constraints, "matchPolicy", "Equivalent");
            JsonTreeAccessors.child(constraints, "namespaceSelector");
            JsonTreeAccessors.child(constraints, "objectSelector");
            setDefaults(constraints.path("resourceRules"));
            setDefaults(constraints.path("excludeResourceRules"));
        }
    }

    static void validatePolicy(JsonNode match, FieldPath path, FieldErrors errors) {
        ValueValidation.oneOf(match, "matchPolicy", List.of("Equivalent", "Exact"), path, errors);
        SelectorValidation.selector(match.path("namespaceSelector"), path.child("namespaceSelector"), errors);
        SelectorValidation.selector(match.path("objectSelector"), path.child("objectSelector"), errors);
        for (String rules : List.of("resourceRules", "excludeResourceRules")) {
            validate(match.path(rules), path.child(rules), errors);
            int index = 0;
            for (ObjectNode rule : JsonTreeAccessors.objects(match, rules)) {
                FieldPath at = path.child(rules).index(index++).child("resourceNames");
                Set<String> names = new HashSet<>();
                int position = 0;
                for (JsonNode name : rule.path("resourceNames")) {
                    String fault = NameValidation.pathSegment(name.asString(""));
                    if (fault != null) {
                        errors.invalid(at.index(position), name, fault);
                    } else if (!names.add(name.asString(""))) {
                        errors.duplicate(at.index(position), name);
                    }
                    position++;
                }
            }
        }
    }
}
