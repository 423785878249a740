package org.nakhoda.api.autoscaling;

import java.util.List;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about autoscalers. */
final class HorizontalPodAutoscalerStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final int CPU_SHARE = 80;

    HorizontalPodAutoscalerStrategy() {
        super(Shape.SPEC_AND_STATUS);
    }

    @Override
    public void setDefaults(ObjectNode autoscaler) {
        if (!(autoscaler.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        JsonTreeAccessors.defaultNumber(spec, "minReplicas", 1);
        if (JsonTreeAccessors.isEmpty(spec.path("metrics"))) {
            ObjectNode metric = spec.putArray("metrics").addObject().put("type", "Resource");
            metric.putObject("resource")
                    .put("name", "cpu")
                    .putObject("target")
                    .put("type", "Utilization")
                    .put("averageUtilization", CPU_SHARE);
        }
        if (spec.get("behavior") instanceof ObjectNode behavior) {
            ObjectNode up = JsonTreeAccessors.child(behavior, "scaleUp");
            JsonTreeAccessors.defaultNumber(up, "stabilizationWindowSeconds", 0);
            JsonTreeAccessors.defaultChoice(up, "selectPolicy", "Max");
            policies(up, true);
            ObjectNode down = JsonTreeAccessors.child(behavior, "scaleDown");
            JsonTreeAccessors.defaultChoice(down, "selectPolicy", "Max");
            policies(down, false);
        }
    }

    /** Doubling, or all, in 15 seconds; when scaling up also 4 pods, if that is more. */
    private static void policies(ObjectNode rules, boolean up) {
        if (JsonTreeAccessors.absent(rules, "policies")) {
            ArrayNode policies = rules.putArray("policies");
            if (up) {
                policies.addObject().put("type", "Pods").put("value", 4).put("periodSeconds", 15);
            }
            policies.addObject().put("type", "Percent").put("value", 100).put("periodSeconds", 15);
        }
    }

    @Override
    public void validate(ObjectNode autoscaler, FieldErrors errors) {
        super.validate(autoscaler, errors);
        JsonNode spec = autoscaler.path("spec");
        long least = JsonTreeAccessors.number(spec, "minReplicas", 1);
        long most = JsonTreeAccessors.number(spec, "maxReplicas", 0);
        if (least < 0) {
            errors.invalid(SPEC.child("minReplicas"), spec.path("minReplicas"), "must be greater than or equal to 0");
        }
        if (most == 0) {
            errors.required(SPEC.child("maxReplicas"), "must be set and greater than 0");
        } else if (most < 0) {
            errors.invalid(SPEC.child("maxReplicas"), spec.path("maxReplicas"), "must be greater than or equal to 1");
        }
        if (most < least) {
            errors.invalid(
                    SPEC.child("maxReplicas"),
                    spec.path("maxReplicas"),
                    "must be greater than or equal to `minReplicas`");
        }
        reference(spec.path("scaleTargetRef"), SPEC.child("scaleTargetRef"), errors);
        boolean idle = false;
        int index = 0;
        for (ObjectNode metric : JsonTreeAccessors.objects(spec, "metrics")) {
            MetricValidation.validate(metric, SPEC.child("metrics").index(index++), errors);
            idle |= List.of("External", "Object").contains(JsonTreeAccessors.text(metric, "type"));
        }
        if (least == 0 && !idle) {
            errors.forbidden(
                    SPEC.child("metrics"),
                    "must specify at least one Object or External metric to support scaling to zero replicas");
        }
        behavior(spec.path("behavior"), errors);
    }

    static void reference(JsonNode reference, FieldPath path, FieldErrors errors) {
        for (String field : List.of("kind", "name")) {
            if (ValueValidation.required(reference, field, path, errors)) {
                String fault = NameValidation.pathSegment(JsonTreeAccessors.text(reference, field));
                if (fault != null) {
                    errors.invalid(path.child(field), reference.path(field), fault);
                }
            }
        }
        String[] version = JsonTreeAccessors.text(reference, "apiVersion").split("/", -1);
        if (version.length != 2 || version[0].isEmpty()) {
            errors.invalid(
                    path.child("apiVersion"),
                    JsonTreeAccessors.text(reference, "apiVersion"),
                    version.length > 2 ? "must be group/version" : "apiVersion must specify API group");
        }
    }

    private static void behavior(JsonNode behavior, FieldErrors errors) {
        for (String direction : List.of("scaleUp", "scaleDown")) {
            JsonNode rules = behavior.path(direction);
            if (!rules.isObject()) {
                continue;
            }
            FieldPath path = SPEC.child("behavior", direction);
            atMost(rules, "stabilizationWindowSeconds", 3600, path, errors);
            ValueValidation.notNegative(rules, "stabilizationWindowSeconds", path, errors);
            ValueValidation.oneOf(rules, "selectPolicy", List.of("Disabled", "Max", "Min"), path, errors);
            if (JsonTreeAccessors.isEmpty(rules.path("policies"))) {
                errors.required(path.child("policies"), "must specify at least one Policy");
            }
            int index = 0;
            for (ObjectNode policy : JsonTreeAccessors.objects(rules, "policies")) {
                FieldPath at = path.child("policies").index(index++);
                ValueValidation.oneOf(policy, "type", List.of("Percent", "Pods"), at, errors);
                ValueValidation.positive(policy, "value", at, errors);
                ValueValidation.positive(policy, "periodSeconds", at, errors);
                atMost(policy, "periodSeconds", 1800, at, errors);
            }
        }
    }

    private static void atMost(JsonNode parent, String field, long most, FieldPath path, FieldErrors errors) {
        if (JsonTreeAccessors.number(parent, field, 0) > most) {
            errors.invalid(path.child(field), parent.path(field), "must be less than or equal to " + most);
        }
    }

    @Override
    public void validateStatusUpdate(ObjectNode autoscaler, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(autoscaler, old, errors);
        FieldPath status = FieldPath.of("status");
        ValueValidation.notNegative(autoscaler.path("status"), "currentReplicas", status, errors);
        ValueValidation.notNegative(autoscaler.path("status"), "desiredReplicas", status, errors);
    }

    @Override
    protected ObjectNode firstStatus() {
        return Json.object().put("desiredReplicas", 0);
    }
}
