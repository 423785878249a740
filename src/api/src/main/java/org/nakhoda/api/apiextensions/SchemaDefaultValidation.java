package org.nakhoda.api.apiextensions;

import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;

/** A default is a value like another: it fits the schema, and has no fields that the schema does not know. */
final class SchemaDefaultValidation {
    private static final Set<String> IDENTITY = Set.of("metadata", "kind", "apiVersion");

    private SchemaDefaultValidation() {}

    static void judge(JsonNode schema, FieldPath path, FieldErrors errors) {
        walk(schema, path, true, false, errors);
    }

    private static void walk(JsonNode schema, FieldPath path, boolean root, boolean identity, FieldErrors errors) {
        boolean resource = root || JsonTreeAccessors.flag(schema, "x-kubernetes-embedded-resource");
        JsonNode value = schema.path("default");
        if (schema.hasNonNull("default")) {
            FieldPath place = path.child("default");
            if (!identity && hasUnknown(schema, value, false)) {
                errors.invalid(place, value, "must not have unknown fields");
            }
            new CustomResourceValidation(errors).value(schema, value, place);
        }
        if (schema.path("items").isObject()) {
            walk(schema.path("items"), path.child("items"), false, identity && !resource, errors);
        }
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            boolean inside = resource ? IDENTITY.contains(property.getKey()) : identity;
            walk(property.getValue(), path.child("properties").key(property.getKey()), false, inside, errors);
        }
    }

    /** @param preserved whether the value is an item of a list that preserves unknown fields */
    private static boolean hasUnknown(JsonNode schema, JsonNode value, boolean preserved) {
        boolean preserves = preserved || JsonTreeAccessors.flag(schema, "x-kubernetes-preserve-unknown-fields");
        if (value.isArray()) {
            for (JsonNode item : value) {
                if (hasUnknown(schema.path("items"), item, preserves)) {
                    return true;
                }
            }
            return false;
        }
        JsonNode additional = schema.path("additionalProperties");
        boolean open = preserves
                || additional.isBoolean() && additional.asBoolean()
                || JsonTreeAccessors.flag(schema, "x-kubernetes-int-or-string");
        boolean embedded = JsonTreeAccessors.flag(schema, "x-kubernetes-embedded-resource");
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            JsonNode known = schema.path("properties").path(field.getKey());
            JsonNode declared = known.isObject() ? known : additional;
            if (declared.isObject()) {
                if (hasUnknown(declared, field.getValue(), false)) {
                    return true;
                }
            } else if (!open && !(embedded && IDENTITY.contains(field.getKey()))) {
                return true;
            }
        }
        return false;
    }
}
