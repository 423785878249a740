package org.nakhoda.api.core;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about limit ranges: containers get a default limit from the maximum, a default request from that. */
final class LimitRangeStrategy extends ObjectStrategy {
    private static final FieldPath LIMITS = FieldPath.of("spec").child("limits");

    private static final List<String> TYPES = List.of("Container", "PersistentVolumeClaim", "Pod");

    LimitRangeStrategy() {
        super(Shape.PLAIN);
    }

    @Override
    public void setDefaults(ObjectNode range) {
        for (ObjectNode limit : JsonTreeAccessors.objects(range.path("spec"), "limits")) {
            LimitRangeItemValidation.FIELDS.forEach(field -> ResourceRequirementsValidation.roundUp(limit.path(field)));
            if (JsonTreeAccessors.text(limit, "type").equals("Container")) {
                fill(limit, "max", "default");
                fill(limit, "default", "defaultRequest");
                fill(limit, "min", "defaultRequest");
            }
        }
    }

    private static void fill(ObjectNode limit, String from, String to) {
        for (Map.Entry<String, JsonNode> amount : limit.path(from).properties()) {
            ObjectNode target = JsonTreeAccessors.child(limit, to);
            if (!target.has(amount.getKey())) {
                target.set(amount.getKey(), amount.getValue());
            }
        }
    }

    @Override
    public void validate(ObjectNode range, FieldErrors errors) {
        super.validate(range, errors);
        int index = 0;
        Set<String> types = new HashSet<>();
        for (ObjectNode limit : JsonTreeAccessors.objects(range.path("spec"), "limits")) {
            FieldPath at = LIMITS.index(index++);
            type(limit, types, at, errors);
            names(limit, at, errors);
            LimitRangeItemValidation.validate(limit, at, errors);
        }
    }

    private static void names(ObjectNode limit, FieldPath path, FieldErrors errors) {
        boolean runs = List.of("Container", "Pod").contains(JsonTreeAccessors.text(limit, "type"));
        for (String field : LimitRangeItemValidation.FIELDS) {
            for (String name : limit.path(field).propertyNames()) {
                String fault = runs
                        ? ResourceRequirementsValidation.containerFault(name)
                        : QuotaResourceNames.quotaFault(name);
                if (fault != null) {
                    errors.invalid(path.child(field).key(name), name, fault);
                }
            }
        }
    }

    private static void type(ObjectNode limit, Set<String> types, FieldPath path, FieldErrors errors) {
        String type = JsonTreeAccessors.text(limit, "type");
        String fault = NameValidation.qualified(type);
        if (fault == null && type.indexOf('/') < 0 && !TYPES.contains(type)) {
            fault = "must be a standard limit type or fully qualified";
        }
        if (fault != null) {
            errors.invalid(path.child("type"), type, fault);
        }
        if (!types.add(type)) {
            errors.duplicate(path.child("type"), limit.path("type"));
        }
        if (type.equals("Pod")) {
            for (String field : List.of("default", "defaultRequest")) {
                if (!JsonTreeAccessors.isEmpty(limit.path(field))) {
                    errors.forbidden(path.child(field), "may not be specified when `type` is 'Pod'");
                }
            }
        } else if (type.equals("PersistentVolumeClaim")
                && !limit.path("min").has("storage")
                && !limit.path("max").has("storage")) {
            errors.required(
                    path.child("limits"),
                    "either minimum or maximum storage value is required, but neither was provided");
        }
    }
}
