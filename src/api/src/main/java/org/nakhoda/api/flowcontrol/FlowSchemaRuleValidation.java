package org.nakhoda.api.flowcontrol;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Which requests belong to a flow: of resources, and of other paths. */
final class FlowSchemaRuleValidation {
    private static final String ALL = "*";
    private static final List<String> VERBS =
            List.of("create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch");

    private FlowSchemaRuleValidation() {}

    static void validate(ObjectNode rule, FieldPath path, FieldErrors errors) {
        if (JsonTreeAccessors.isEmpty(rule.path("resourceRules"))
                && JsonTreeAccessors.isEmpty(rule.path("nonResourceRules"))) {
            errors.required(path, "at least one of resourceRules and nonResourceRules has to be non-empty");
        }
        int index = 0;
        for (ObjectNode resources : JsonTreeAccessors.objects(rule, "resourceRules")) {
            FieldPath at = path.child("resourceRules").index(index++);
            verbs(resources, at, errors);
            isNamed(resources, "apiGroups", at, errors);
            isNamed(resources, "resources", at, errors);
            namespaces(resources, at.child("namespaces"), errors);
        }
        index = 0;
        for (ObjectNode paths : JsonTreeAccessors.objects(rule, "nonResourceRules")) {
            FieldPath at = path.child("nonResourceRules").index(index++);
            verbs(paths, at, errors);
            if (isNamed(paths, "nonResourceURLs", at, errors)) {
                int position = 0;
                for (JsonNode url : paths.path("nonResourceURLs")) {
                    url(url, at.child("nonResourceURLs").index(position++), errors);
                }
            }
        }
    }

    /** @return whether the list has single values, and not one that stands for all */
    private static boolean isNamed(ObjectNode rule, String field, FieldPath path, FieldErrors errors) {
        JsonNode values = rule.path(field);
        if (JsonTreeAccessors.isEmpty(values)) {
            errors.required(path.child(field), "must contain at least one value");
            return false;
        }
        if (values.valueStream().noneMatch(value -> value.asString("").equals(ALL))) {
            return true;
        }
        if (values.size() > 1) {
            errors.invalid(path.child(field), values, "if '*' is present, must not specify others");
        }
        return false;
    }

    private static void verbs(ObjectNode rule, FieldPath path, FieldErrors errors) {
        if (isNamed(rule, "verbs", path, errors)
                && !rule.path("verbs").valueStream().allMatch(verb -> VERBS.contains(verb.asString("")))) {
            errors.notSupported(path.child("verbs"), rule.path("verbs"), VERBS);
        }
    }

    private static void namespaces(ObjectNode rule, FieldPath path, FieldErrors errors) {
        JsonNode namespaces = rule.path("namespaces");
        if (JsonTreeAccessors.isEmpty(namespaces)) {
            if (!JsonTreeAccessors.flag(rule, "clusterScope")) {
                errors.required(path, "resource rules that are not cluster scoped must supply at least one namespace");
            }
            return;
        }
        if (isNamed(rule, "namespaces", path, errors)) {
            int index = 0;
            for (JsonNode namespace : namespaces) {
                String fault = NameValidation.label(namespace.asString(""));
                if (fault != null) {
                    errors.invalid(path.index(index), namespace, "must be '*' or a namespace's name, which " + fault);
                }
                index++;
            }
        }
    }

    private static void url(JsonNode url, FieldPath path, FieldErrors errors) {
        String text = url.asString("");
        int star = text.indexOf('*');
        if (!text.startsWith("/")) {
            errors.invalid(path, url, "must start with a slash");
        } else if (text.indexOf(' ') >= 0) {
            errors.invalid(path, url, "must not contain spaces");
        } else if (text.contains("//")) {
            errors.invalid(path, url, "must not contain an empty step");
        } else if (star >= 0 && (star < text.length() - 1 || text.charAt(star - 1) != '/')) {
            errors.invalid(path, url, "a wildcard is allowed only as the last path segment, such as /healthz/*");
        }
    }
}
