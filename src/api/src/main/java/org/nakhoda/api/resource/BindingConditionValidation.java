package org.nakhoda.api.resource;

import java.util.HashSet;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;

/** Conditions that have to hold before a pod is bound to a device's node, and those that end the waiting: both, or neither. */
final class BindingConditionValidation {
    private static final int MOST = 4;

    private BindingConditionValidation() {}

    static void validate(JsonNode device, FieldPath path, FieldErrors errors) {
        Set<String> good = keys(device.path("bindingConditions"), Set.of(), path.child("bindingConditions"), errors);
        Set<String> bad =
                keys(device.path("bindingFailureConditions"), good, path.child("bindingFailureConditions"), errors);
        if (good.isEmpty() != bad.isEmpty()) {
            String missing = good.isEmpty() ? "bindingConditions" : "bindingFailureConditions";
            errors.invalid(path.child(missing), device.path(missing), "must go with the other binding conditions");
        }
    }

    private static Set<String> keys(JsonNode conditions, Set<String> others, FieldPath path, FieldErrors errors) {
        Set<String> seen = new HashSet<>();
        if (!DraLimits.holds(conditions, MOST, path, errors) || JsonTreeAccessors.isEmpty(conditions)) {
            return seen;
        }
        int index = 0;
        for (JsonNode condition : conditions) {
            FieldPath at = path.index(index++);
            String key = condition.asString("");
            DeviceNames.key(key, at, errors);
            if (!seen.add(key)) {
                errors.duplicate(at, condition);
            }
            if (others.contains(key)) {
                errors.invalid(at, condition, "must not be among the binding conditions, too");
            }
        }
        return seen;
    }
}
