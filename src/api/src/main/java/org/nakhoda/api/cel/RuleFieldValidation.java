package org.nakhoda.api.cel;

import com.google.re2j.Pattern;
import java.util.List;
import org.nakhoda.api.apiextensions.SchemaPath;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;

/** Checks what a definition says about a rule beside its expressions. */
final class RuleFieldValidation {
    private static final List<String> REASONS =
            List.of("FieldValueInvalid", "FieldValueForbidden", "FieldValueRequired", "FieldValueDuplicate");
    private static final Pattern LINE_BREAK = Pattern.compile("[\n\r]");

    private RuleFieldValidation() {}

    /** @return whether the rule's expressions are worth a look */
    static boolean check(JsonNode stated, JsonNode schema, FieldPath path, FieldErrors errors) {
        String rule = JsonTreeAccessors.text(stated, "rule").strip();
        String message = JsonTreeAccessors.text(stated, "message");
        if (rule.isEmpty()) {
            errors.required(path.child("rule"), "rule is not specified");
        } else if (!message.isEmpty() && message.isBlank()) {
            errors.invalid(path.child("message"), message, "message must be non-empty if specified");
        } else if (hasLineBreak(message.strip())) {
            errors.invalid(path.child("message"), message, "message must not contain line breaks");
        } else if (hasLineBreak(rule) && message.isEmpty()) {
            errors.required(path.child("message"), "message must be specified if rule contains line breaks");
        }
        String computed = JsonTreeAccessors.text(stated, "messageExpression");
        if (!computed.isEmpty() && computed.isBlank()) {
            errors.required(path.child("messageExpression"), "messageExpression must be non-empty if specified");
        }
        ValueValidation.oneOf(stated, "reason", REASONS, path, errors);
        fieldPath(JsonTreeAccessors.text(stated, "fieldPath"), schema, path.child("fieldPath"), errors);
        return !rule.isEmpty() && (computed.isEmpty() || !computed.isBlank());
    }

    private static boolean hasLineBreak(String text) {
        return LINE_BREAK.matcher(text).find();
    }

    private static void fieldPath(String text, JsonNode schema, FieldPath path, FieldErrors errors) {
        if (text.isEmpty()) {
            return;
        }
        if (text.isBlank()) {
            errors.invalid(path, text, "fieldPath must be non-empty if specified");
        }
        if (hasLineBreak(text)) {
            errors.invalid(path, text, "fieldPath must not contain line breaks");
        }
        if (SchemaPath.parse(text, schema).isEmpty()) {
            errors.invalid(path, text, "fieldPath must be a valid path");
        }
    }
}
