package org.nakhoda.api.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The conditions in which newer kinds tell their state: each type once, with a reason and a time. */
public final class ConditionValidation {
    public static final List<String> STATUSES = List.of("False", "True", "Unknown");

    private static final int LONGEST_REASON = 1024;
    private static final int LONGEST_MESSAGE = 32 * 1024;

    private ConditionValidation() {}

    public static void validate(JsonNode conditions, FieldPath path, FieldErrors errors) {
        Set<String> types = new HashSet<>();
        int index = 0;
        for (JsonNode condition : conditions) {
            FieldPath at = path.index(index++);
            String type = condition.path("type").asString("");
            if (!types.add(type)) {
                errors.duplicate(at.child("type"), condition.path("type"));
            }
            String fault = NameValidation.qualified(type);
            if (fault != null) {
                errors.invalid(at.child("type"), type, fault);
            }
            if (!STATUSES.contains(condition.path("status").asString(""))) {
                errors.notSupported(at.child("status"), condition.path("status"), STATUSES);
            }
            ValueValidation.notNegative(condition, "observedGeneration", at, errors);
            ValueValidation.required(condition, "lastTransitionTime", at, errors);
            if (ValueValidation.required(condition, "reason", at, errors)) {
                reason(condition.path("reason"), at.child("reason"), errors);
            }
            if (condition.path("message").asString("").length() > LONGEST_MESSAGE) {
                errors.tooLong(at.child("message"), LONGEST_MESSAGE);
            }
        }
    }

    /** A word for programs: letters, digits, '_', and ',' or ':' inside. */
    private static void reason(JsonNode reason, FieldPath path, FieldErrors errors) {
        String text = reason.asString("");
        if (!text.matches("[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?")) {
            errors.invalid(
                    path, reason, "must be one word that starts with a letter, such as 'MinimumReplicasAvailable'");
        }
        if (text.length() > LONGEST_REASON) {
            errors.tooLong(path, LONGEST_REASON);
        }
    }
}
