package org.nakhoda.api.batch;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a job makes of pods that fail, and which successes are enough. */
final class JobPolicyValidation {
    private static final List<String> ACTIONS = List.of("Count", "FailIndex", "FailJob", "Ignore");
    private static final int MOST_RULES = 20;
    private static final int MOST_VALUES = 255;

    private JobPolicyValidation() {}

    static void validate(JsonNode spec, FieldPath path, FieldErrors errors) {
        String mode = JsonTreeAccessors.text(spec, "completionMode");
        boolean indexed = mode.equals("Indexed");
        // what is no mode at all is a fault by itself
        perIndex(spec, indexed || !mode.equals("NonIndexed") && spec.has("completionMode"), path, errors);
        JsonNode failures = spec.path("podFailurePolicy");
        if (failures.isObject()) {
            failures(spec, failures, path, errors);
        }
        JsonNode successes = spec.path("successPolicy");
        if (successes.isObject()) {
            successes(spec, successes, indexed, path.child("successPolicy"), errors);
        }
        String manager = JsonTreeAccessors.text(spec, "managedBy");
        if (spec.has("managedBy")) {
            int slash = manager.indexOf('/');
            if (slash < 0 || NameValidation.subdomain(manager.substring(0, slash)) != null) {
                errors.invalid(
                        path.child("managedBy"), manager, "must be a domain-prefixed path (such as \"acme.io/foo\")");
            } else if (manager.length() > 63) {
                errors.tooLong(path.child("managedBy"), 63);
            }
        }
    }

    private static void perIndex(JsonNode spec, boolean indexed, FieldPath path, FieldErrors errors) {
        if (spec.has("backoffLimitPerIndex") && !indexed) {
            errors.invalid(
                    path.child("backoffLimitPerIndex"),
                    spec.path("backoffLimitPerIndex"),
                    "requires indexed completion mode");
        }
        if (!spec.has("maxFailedIndexes")) {
            return;
        }
        if (!spec.has("backoffLimitPerIndex")) {
            errors.required(path.child("backoffLimitPerIndex"), "when maxFailedIndexes is specified");
        }
        if (!indexed) {
            errors.invalid(
                    path.child("maxFailedIndexes"), spec.path("maxFailedIndexes"), "requires indexed completion mode");
        } else if (JsonTreeAccessors.number(spec, "maxFailedIndexes", 0)
                > JsonTreeAccessors.number(spec, "completions", Long.MAX_VALUE)) {
            errors.invalid(
                    path.child("maxFailedIndexes"),
                    spec.path("maxFailedIndexes"),
                    "must be less than or equal to completions");
        }
    }

    private static void failures(JsonNode spec, JsonNode policy, FieldPath path, FieldErrors errors) {
        if (JsonTreeAccessors.text(spec.path("template").path("spec"), "restartPolicy")
                .equals("OnFailure")) {
            errors.invalid(
                    path.child("template", "spec").child("restartPolicy"),
                    spec.path("template").path("spec").path("restartPolicy"),
                    "only \"Never\" is supported when podFailurePolicy is specified");
        }
        if (spec.has("podReplacementPolicy")
                && !JsonTreeAccessors.text(spec, "podReplacementPolicy").equals("Failed")) {
            errors.notSupported(
                    path.child("podReplacementPolicy"), spec.path("podReplacementPolicy"), List.of("Failed"));
        }
        FieldPath rules = path.child("podFailurePolicy", "rules");
        if (policy.path("rules").size() > MOST_RULES) {
            errors.tooMany(rules, policy.path("rules").size(), MOST_RULES);
        }
        Set<String> containers = new HashSet<>();
        for (String list : List.of("containers", "initContainers")) {
            JsonTreeAccessors.objects(spec.path("template").path("spec"), list)
                    .forEach(container -> containers.add(JsonTreeAccessors.text(container, "name")));
        }
        int index = 0;
        for (ObjectNode rule : JsonTreeAccessors.objects(policy, "rules")) {
            FieldPath at = rules.index(index++);
            failure(spec, rule, at, errors);
            JsonNode named = rule.path("onExitCodes").path("containerName");
            if (named.isString() && !containers.contains(named.stringValue())) {
                errors.invalid(
                        at.child("onExitCodes", "containerName"),
                        named,
                        "must be one of the container or initContainer names in the pod template");
            }
        }
    }

    private static void failure(JsonNode spec, ObjectNode rule, FieldPath path, FieldErrors errors) {
        if (ValueValidation.required(rule, "action", path, errors)) {
            ValueValidation.oneOf(rule, "action", ACTIONS, path, errors);
            if (JsonTreeAccessors.text(rule, "action").equals("FailIndex") && !spec.has("backoffLimitPerIndex")) {
                errors.invalid(
                        path.child("action"), rule.path("action"), "requires the backoffLimitPerIndex to be set");
            }
        }
        JsonNode codes = rule.path("onExitCodes");
        boolean conditions = !JsonTreeAccessors.isEmpty(rule.path("onPodConditions"));
        if (codes.isObject() && conditions) {
            errors.invalid(path, rule, "specifying both OnExitCodes and OnPodConditions is not supported");
        } else if (!codes.isObject() && !conditions) {
            errors.invalid(path, rule, "specifying one of OnExitCodes and OnPodConditions is required");
        }
        if (codes.isObject()) {
            exitCodes(codes, path.child("onExitCodes"), errors);
        }
        int index = 0;
        for (ObjectNode condition : JsonTreeAccessors.objects(rule, "onPodConditions")) {
            FieldPath at = path.child("onPodConditions").index(index++);
            String type = JsonTreeAccessors.text(condition, "type");
            if (NameValidation.qualified(type) != null) {
                errors.invalid(at.child("type"), type, NameValidation.qualified(type));
            }
            if (ValueValidation.required(condition, "status", at, errors)) {
                ValueValidation.oneOf(condition, "status", List.of("False", "True", "Unknown"), at, errors);
            }
        }
    }

    private static void exitCodes(JsonNode codes, FieldPath path, FieldErrors errors) {
        if (ValueValidation.required(codes, "operator", path, errors)) {
            ValueValidation.oneOf(codes, "operator", List.of("In", "NotIn"), path, errors);
        }
        JsonNode values = codes.path("values");
        if (JsonTreeAccessors.isEmpty(values)) {
            errors.invalid(path.child("values"), values, "at least one value is required");
        } else if (values.size() > MOST_VALUES) {
            errors.tooMany(path.child("values"), values.size(), MOST_VALUES);
        }
        Set<Long> seen = new HashSet<>();
        long before = Long.MIN_VALUE;
        int index = 0;
        for (JsonNode value : values) {
            long code = value.asLong(0);
            if (code == 0 && JsonTreeAccessors.text(codes, "operator").equals("In")) {
                errors.invalid(path.child("values").index(index), value, "must not be 0 for the In operator");
            }
            if (!seen.add(code)) {
                errors.duplicate(path.child("values").index(index), value);
            } else if (code < before) {
                errors.invalid(path.child("values"), values, "must be ordered");
            }
            before = code;
            index++;
        }
    }

    private static void successes(JsonNode spec, JsonNode policy, boolean indexed, FieldPath path, FieldErrors errors) {
        if (!indexed) {
            errors.invalid(path, policy, "requires indexed completion mode");
            return;
        }
        JsonNode rules = policy.path("rules");
        if (JsonTreeAccessors.isEmpty(rules)) {
            errors.required(
                    path.child("rules"), "at least one rules must be specified when the successPolicy is specified");
        } else if (rules.size() > MOST_RULES) {
            errors.tooMany(path.child("rules"), rules.size(), MOST_RULES);
        }
        int index = 0;
        for (ObjectNode rule : JsonTreeAccessors.objects(rules)) {
            FieldPath at = path.child("rules").index(index++);
            if (!rule.has("succeededCount") && !rule.has("succeededIndexes")) {
                errors.required(at, "at least one of succeededCount or succeededIndexes must be specified");
            }
            indexes(spec, rule, at, errors);
            ValueValidation.notNegative(rule, "succeededCount", at, errors);
            if (JsonTreeAccessors.number(rule, "succeededCount", 0)
                    > JsonTreeAccessors.number(spec, "completions", Long.MAX_VALUE)) {
                errors.invalid(
                        at.child("succeededCount"),
                        rule.path("succeededCount"),
                        "must be less than or equal to " + JsonTreeAccessors.number(spec, "completions", 0)
                                + " (the number of specified completions)");
            }
        }
    }

    private static void indexes(JsonNode spec, ObjectNode rule, FieldPath path, FieldErrors errors) {
        if (!rule.has("succeededIndexes")) {
            return;
        }
        long count = JobIndexes.count(
                JsonTreeAccessors.text(rule, "succeededIndexes"), JsonTreeAccessors.number(spec, "completions", 0));
        if (count < 0) {
            errors.invalid(
                    path.child("succeededIndexes"),
                    rule.path("succeededIndexes"),
                    "must be indexes below completions and ranges of them, in order: 0,2-4");
        }
        if (JsonTreeAccessors.number(rule, "succeededCount", 0) > Math.max(0, count)) {
            errors.invalid(
                    path.child("succeededCount"),
                    rule.path("succeededCount"),
                    "must be less than or equal to " + Math.max(0, count)
                            + " (the number of indexes in the specified succeededIndexes field)");
        }
    }
}
