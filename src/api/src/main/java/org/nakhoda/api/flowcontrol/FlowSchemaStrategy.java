package org.nakhoda.api.flowcontrol;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.catalogue.Scope;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about flow schemas. */
final class FlowSchemaStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final int LAST = 10000;

    FlowSchemaStrategy() {
        super(Scope.CLUSTER, Shape.SPEC_AND_STATUS, NameValidation::subdomain);
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    public void setDefaults(ObjectNode schema) {
        if (schema.get("spec") instanceof ObjectNode spec) {
            JsonTreeAccessors.defaultNonZero(spec, "matchingPrecedence", 1000);
        }
    }

    @Override
    public void validate(ObjectNode schema, FieldErrors errors) {
        super.validate(schema, errors);
        JsonNode spec = schema.path("spec");
        String name = JsonTreeAccessors.text(schema, "metadata", "name");
        if (MandatorySpecs.ofSchema(name)
                .filter(fixed -> !Json.equal(fixed, spec))
                .isPresent()) {
            errors.invalid(SPEC, spec, "spec of '" + name + "' must equal the fixed value");
        }
        long precedence = JsonTreeAccessors.number(spec, "matchingPrecedence", 0);
        if (precedence < 1 || precedence > LAST) {
            errors.invalid(
                    SPEC.child("matchingPrecedence"),
                    Long.toString(precedence),
                    "must be a positive value and less than or equal to " + LAST);
        }
        if (precedence == 1 && !name.equals("exempt")) {
            errors.invalid(
                    SPEC.child("matchingPrecedence"),
                    spec.path("matchingPrecedence"),
                    "only the schema named 'exempt' may have matchingPrecedence 1");
        }
        JsonNode method = spec.path("distinguisherMethod");
        if (method.isObject()) {
            List<String> methods = List.of("ByNamespace", "ByUser");
            if (!methods.contains(JsonTreeAccessors.text(method, "type"))) {
                errors.notSupported(SPEC.child("distinguisherMethod", "type"), method.path("type"), methods);
            }
        }
        JsonNode level = spec.path("priorityLevelConfiguration");
        if (JsonTreeAccessors.text(level, "name").isEmpty()) {
            errors.required(SPEC.child("priorityLevelConfiguration", "name"), "must reference a priority level");
        } else if (NameValidation.subdomain(JsonTreeAccessors.text(level, "name")) != null) {
            errors.invalid(
                    SPEC.child("priorityLevelConfiguration", "name"),
                    level.path("name"),
                    NameValidation.subdomain(JsonTreeAccessors.text(level, "name")));
        }
        int index = 0;
        for (ObjectNode rule : JsonTreeAccessors.objects(spec, "rules")) {
            rule(rule, SPEC.child("rules").index(index++), errors);
        }
    }

    private static void rule(ObjectNode rule, FieldPath path, FieldErrors errors) {
        if (JsonTreeAccessors.isEmpty(rule.path("subjects"))) {
            errors.required(path.child("subjects"), "subjects must contain at least one value");
        }
        int index = 0;
        for (ObjectNode subject : JsonTreeAccessors.objects(rule, "subjects")) {
            subject(subject, path.child("subjects").index(index++), errors);
        }
        FlowSchemaRuleValidation.validate(rule, path, errors);
    }

    private static void subject(ObjectNode subject, FieldPath path, FieldErrors errors) {
        String kind = JsonTreeAccessors.text(subject, "kind");
        String field =
                switch (kind) {
                    case "ServiceAccount" -> "serviceAccount";
                    case "User" -> "user";
                    case "Group" -> "group";
                    default -> "";
                };
        if (field.isEmpty()) {
            errors.notSupported(path.child("kind"), subject.path("kind"), List.of("Group", "ServiceAccount", "User"));
        } else if (!subject.path(field).isObject()) {
            errors.required(path.child(field), field + " is required when subject kind is '" + kind + "'");
        } else {
            boolean named = ValueValidation.required(subject.path(field), "name", path.child(field), errors);
            if (kind.equals("ServiceAccount")) {
                serviceAccount(subject.path(field), named, path.child(field), errors);
            }
        }
        for (String other : List.of("serviceAccount", "user", "group")) {
            if (!other.equals(field) && !field.isEmpty() && subject.has(other)) {
                errors.forbidden(path.child(other), other + " is forbidden when subject kind is not '" + other + "'");
            }
        }
    }

    private static void serviceAccount(JsonNode account, boolean named, FieldPath path, FieldErrors errors) {
        String name = JsonTreeAccessors.text(account, "name");
        String fault = !named || name.equals("*") ? null : NameValidation.subdomain(name);
        if (fault != null) {
            errors.invalid(path.child("name"), name, fault);
        }
        if (ValueValidation.required(account, "namespace", path, errors)) {
            fault = NameValidation.label(JsonTreeAccessors.text(account, "namespace"));
            if (fault != null) {
                errors.invalid(path.child("namespace"), account.path("namespace"), fault);
            }
        }
    }
}
