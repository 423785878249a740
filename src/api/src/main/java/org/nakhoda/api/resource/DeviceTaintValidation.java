package org.nakhoda.api.resource;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Taints of devices, and who tolerates them. */
final class DeviceTaintValidation {
    private static final int MOST = 16;
    private static final List<String> EFFECTS = List.of("NoExecute", "NoSchedule", "None");

    private DeviceTaintValidation() {}

    static void taints(JsonNode taints, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(taints, MOST, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode taint : JsonTreeAccessors.objects(taints)) {
            taint(taint, path.index(index++), errors);
        }
    }

    static void taint(JsonNode taint, FieldPath path, FieldErrors errors) {
        DeviceNames.key(JsonTreeAccessors.text(taint, "key"), path.child("key"), errors);
        value(taint, path, errors);
        if (ValueValidation.required(taint, "effect", path, errors)) {
            ValueValidation.oneOf(taint, "effect", EFFECTS, path, errors);
        }
    }

    static void tolerations(JsonNode tolerations, FieldPath path, FieldErrors errors) {
        if (!DraLimits.holds(tolerations, MOST, path, errors)) {
            return;
        }
        int index = 0;
        for (ObjectNode toleration : JsonTreeAccessors.objects(tolerations)) {
            FieldPath at = path.index(index++);
            String key = JsonTreeAccessors.text(toleration, "key");
            if (!key.isEmpty()) {
                DeviceNames.key(key, at.child("key"), errors);
            }
            String value = JsonTreeAccessors.text(toleration, "value");
            switch (JsonTreeAccessors.text(toleration, "operator")) {
                case "Exists" -> {
                    if (!value.isEmpty()) {
                        errors.invalid(at.child("value"), value, "must be empty for operator `Exists`");
                    }
                }
                case "Equal" -> value(toleration, at, errors);
                default ->
                    errors.notSupported(at.child("operator"), toleration.path("operator"), List.of("Equal", "Exists"));
            }
            if (!JsonTreeAccessors.text(toleration, "effect").isEmpty()) {
                ValueValidation.oneOf(toleration, "effect", EFFECTS, at, errors);
            }
        }
    }

    private static void value(JsonNode parent, FieldPath path, FieldErrors errors) {
        String value = JsonTreeAccessors.text(parent, "value");
        String fault = NameValidation.labelValue(value);
        if (fault != null) {
            errors.invalid(path.child("value"), value, fault);
        }
    }
}
