package org.nakhoda.api.admissionregistration;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.ConditionValidation;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about policies that judge writes. */
final class ValidatingPolicyStrategy extends PolicyStrategy {
    private static final List<String> REASONS =
            List.of("Forbidden", "Invalid", "RequestEntityTooLarge", "Unauthorized");

    ValidatingPolicyStrategy() {
        super(Shape.SPEC_AND_STATUS);
    }

    @Override
    public List<String> keptByStatusUpdates() {
        return DESCRIPTION;
    }

    @Override
    void specRules(ObjectNode policy, JsonNode spec, FieldErrors errors) {
        boolean judges = !JsonTreeAccessors.isEmpty(spec.path("validations"));
        boolean annotates = !JsonTreeAccessors.isEmpty(spec.path("auditAnnotations"));
        if (!judges && !annotates) {
            errors.required(
                    SPEC.child("validations"), "validations or auditAnnotations must contain at least one item");
            errors.required(
                    SPEC.child("auditAnnotations"), "validations or auditAnnotations must contain at least one item");
        }
        int index = 0;
        for (ObjectNode validation : JsonTreeAccessors.objects(spec, "validations")) {
            FieldPath at = SPEC.child("validations").index(index++);
            NamedExpressionValidation.required(validation, "expression", at, errors);
            ValueValidation.oneOf(validation, "reason", REASONS, at, errors);
            if (validation.has("messageExpression")
                    && JsonTreeAccessors.text(validation, "messageExpression").isBlank()) {
                errors.invalid(
                        at.child("messageExpression"),
                        JsonTreeAccessors.text(validation, "messageExpression"),
                        "must be non-empty if specified");
            }
            String message = JsonTreeAccessors.text(validation, "message");
            if (validation.has("message") && message.isBlank()) {
                errors.invalid(at.child("message"), message, "message must be non-empty if specified");
            } else if (message.indexOf('\n') >= 0) {
                errors.invalid(at.child("message"), message, "message must not contain line breaks");
            }
        }
        index = 0;
        Set<String> keys = new HashSet<>();
        for (ObjectNode annotation : JsonTreeAccessors.objects(spec, "auditAnnotations")) {
            FieldPath at = SPEC.child("auditAnnotations").index(index++);
            String fault = NameValidation.qualified(JsonTreeAccessors.text(policy, "metadata", "name") + "/"
                    + JsonTreeAccessors.text(annotation, "key"));
            if (fault != null) {
                errors.invalid(at.child("key"), JsonTreeAccessors.text(annotation, "key"), fault);
            } else if (!keys.add(JsonTreeAccessors.text(annotation, "key"))) {
                errors.duplicate(at.child("key"), annotation.path("key"));
            }
            NamedExpressionValidation.required(annotation, "valueExpression", at, errors);
        }
    }

    @Override
    public void validateStatusUpdate(ObjectNode policy, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(policy, old, errors);
        ConditionValidation.validate(
                policy.path("status").path("conditions"), FieldPath.of("status").child("conditions"), errors);
    }
}
