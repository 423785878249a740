package org.nakhoda.api.admissionregistration;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.CelReservedWords;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists of named CEL expressions: conditions and variables. That they compile is found out where the language is known. */
final class NamedExpressionValidation {
    private static final Pattern IDENTIFIER = Pattern.compile("[_a-zA-Z][_a-zA-Z0-9]*");

    private NamedExpressionValidation() {}

    /** Conditions, whose names are qualified. */
    static void named(JsonNode expressions, FieldPath path, FieldErrors errors) {
        named(expressions, path, errors, NameValidation::qualified);
    }

    /** Variables, which other expressions call by their names. */
    static void variables(JsonNode expressions, FieldPath path, FieldErrors errors) {
        named(
                expressions,
                path,
                errors,
                name -> IDENTIFIER.matcher(name).matches() && !CelReservedWords.ALL.contains(name)
                        ? null
                        : "name is not a valid CEL identifier");
    }

    private static void named(JsonNode expressions, FieldPath path, FieldErrors errors, NameValidation.Rule rule) {
        Set<String> names = new HashSet<>();
        int index = 0;
        for (ObjectNode one : JsonTreeAccessors.objects(expressions)) {
            FieldPath at = path.index(index++);
            if (ValueValidation.required(one, "name", at, errors)) {
                String name = JsonTreeAccessors.text(one, "name");
                String fault = rule.fault(name);
                if (fault != null) {
                    errors.invalid(at.child("name"), name, fault);
                }
                if (!names.add(name)) {
                    errors.duplicate(at.child("name"), one.path("name"));
                }
            }
            required(one, "expression", at, errors);
        }
    }

    /** An expression of blanks is none. */
    static void required(JsonNode parent, String field, FieldPath path, FieldErrors errors) {
        if (JsonTreeAccessors.text(parent, field).isBlank()) {
            errors.required(path.child(field), field + " is not specified");
        }
    }
}
