package org.nakhoda.api.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.apiextensions.CelValidationRules;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;

/** Makes the rules of a schema ready to run; rules at fault are named in the errors and left out. */
final class RuleCompiler {
    private static final String RULES = "x-kubernetes-validations";
    private static final long UNBOUNDED = -1;

    private final FieldErrors errors;
    private final RuleCostLimitCheck costs;

    /**
     * Where a part of a schema stands.
     *
     * @param uncorrelatable the outermost list around it whose elements have no counterpart before; null if there is none
     * @param times how often such a value can stand in an object, {@link #UNBOUNDED} if its schema does not say
     */
    private record SchemaLocation(FieldPath path, boolean resource, FieldPath uncorrelatable, long times) {
        SchemaLocation below(FieldPath other, long factor) {
            boolean unbounded = times == UNBOUNDED || factor == UNBOUNDED;
            return new SchemaLocation(
                    other, false, uncorrelatable, unbounded ? UNBOUNDED : CostRange.product(times, factor));
        }

        SchemaLocation uncorrelated() {
            return uncorrelatable != null ? this : new SchemaLocation(path, resource, path, times);
        }
    }

    private RuleCompiler(FieldErrors errors, RuleCostLimitCheck costs) {
        this.errors = errors;
        this.costs = costs;
    }

    /** The rules of a whole object. */
    static RuleTree compile(JsonNode schema, FieldErrors errors) {
        return new RuleCompiler(errors, null).whole(schema, new SchemaLocation(FieldPath.ROOT, true, null, 1));
    }

    /** The rules of a part of an object; those at fault are left out. */
    static RuleTree ofPart(JsonNode schema) {
        return new RuleCompiler(new FieldErrors(), null)
                .whole(schema, new SchemaLocation(FieldPath.ROOT, false, null, 1));
    }

    /** As {@link #compile}, and names what can cost too much as well, and defaults that break a rule. */
    static void check(JsonNode schema, FieldPath path, FieldErrors errors) {
        RuleCostLimitCheck costs = new RuleCostLimitCheck();
        FieldErrors found = new FieldErrors();
        new RuleCompiler(found, costs).whole(schema, new SchemaLocation(path, true, null, 1));
        costs.judge(path, found);
        if (found.isEmpty()) {
            validateDefaults(schema, path, found);
        }
        errors.addAll(found);
    }

    private RuleTree whole(JsonNode schema, SchemaLocation place) {
        RuleTree tree = compile(schema, place);
        return tree == null ? new RuleTree(schema, place.resource(), List.of()) : tree;
    }

    private RuleTree compile(JsonNode schema, SchemaLocation place) {
        FieldPath path = place.path();
        List<CompiledValidationRule> rules = schema.path(RULES).isEmpty() ? List.of() : rules(schema, place);
        RuleTree tree = new RuleTree(schema, place.resource(), rules);
        JsonNode additional = schema.path("additionalProperties");
        long entries = additional.isObject() ? stated(schema, "maxProperties") : 1;
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            FieldPath here = path.child("properties").key(property.getKey());
            tree.property(property.getKey(), compile(property.getValue(), place.below(here, entries)));
        }
        if (additional.isObject()) {
            tree.values(compile(additional, place.below(path.child("additionalProperties"), entries)));
        }
        if (schema.path("items").isObject()) {
            boolean keyed =
                    JsonTreeAccessors.text(schema, "x-kubernetes-list-type").equals("map");
            SchemaLocation list = keyed ? place : place.uncorrelated();
            tree.items(compile(schema.path("items"), list.below(path.child("items"), stated(schema, "maxItems"))));
        }
        return tree.isEmpty() ? null : tree;
    }

    private static long stated(JsonNode schema, String keyword) {
        JsonNode limit = schema.path(keyword);
        return limit.isNumber() ? Math.max(0, limit.asLong()) : UNBOUNDED;
    }

    private List<CompiledValidationRule> rules(JsonNode schema, SchemaLocation place) {
        FieldPath path = place.path().child(RULES);
        CrdSchemaCelTypes types = new CrdSchemaCelTypes(schema, place.resource());
        CelType self = types.root();
        if (self == null) {
            errors.invalid(path, schema.path(RULES), "rules require a schema that specifies the value's type");
            return List.of();
        }
        SchemaSizeEstimates sizes = costs == null ? null : SchemaSizeEstimates.of(schema, place.resource());
        List<CompiledValidationRule> rules = new ArrayList<>();
        ExpressionCompiler plain = null;
        ExpressionCompiler optional = null;
        int at = 0;
        for (JsonNode stated : schema.path(RULES)) {
            FieldPath here = path.index(at++);
            if (!RuleFieldValidation.check(stated, schema, here, errors)) {
                continue;
            }
            boolean optionalOld = JsonTreeAccessors.flag(stated, "optionalOldSelf");
            if (optionalOld && optional == null) {
                optional = over(types, self, OptionalType.create(self));
            } else if (!optionalOld && plain == null) {
                plain = over(types, self, self);
            }
            try {
                CompiledValidationRule rule =
                        CompiledValidationRule.compile(stated, schema, optionalOld ? optional : plain);
                rules.add(rule);
                if (sizes != null) {
                    estimate(rule, sizes, place.times(), here);
                }
                transition(rule, place, here);
            } catch (ExpressionCompiler.CompilationException e) {
                errors.invalid(here.child(e.field()), stated, e.getMessage());
            }
        }
        return rules;
    }

    /** A message is computed once for an object at fault, a rule for each of its values. */
    private void estimate(CompiledValidationRule rule, SchemaSizeEstimates sizes, long times, FieldPath path) {
        long once = StaticCostEstimator.most(rule.rule().tree(), sizes);
        costs.add(
                "rule",
                CostRange.product(once, times == UNBOUNDED ? sizes.cardinality() : times),
                path.child("rule"),
                errors);
        if (rule.message() != null) {
            costs.add(
                    "messageExpression",
                    StaticCostEstimator.most(rule.message().tree(), sizes),
                    path.child("messageExpression"),
                    errors);
        }
    }

    private void transition(CompiledValidationRule rule, SchemaLocation place, FieldPath path) {
        if (rule.transition() && place.uncorrelatable() != null) {
            errors.invalid(
                    path.child("rule"),
                    rule.stated().path("rule"),
                    "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                            + place.uncorrelatable());
        } else if (!rule.transition() && rule.stated().has("optionalOldSelf")) {
            errors.invalid(
                    path.child("optionalOldSelf"),
                    rule.stated().path("optionalOldSelf"),
                    "may not be set if oldSelf is not used in rule");
        }
    }

    private static ExpressionCompiler over(CrdSchemaCelTypes types, CelType self, CelType old) {
        return ExpressionCompiler.over(
                types, Map.of(CompiledValidationRule.SELF, self, CompiledValidationRule.OLD_SELF, old));
    }

    /** A schema's default values must satisfy its rules, too. */
    private static void validateDefaults(JsonNode schema, FieldPath path, FieldErrors errors) {
        if (schema.hasNonNull("default") && CelValidationRules.statedIn(schema)) {
            RuleCompiler.ofPart(schema).judge(schema.path("default"), path.child("default"), errors);
        }
        if (schema.path("items").isObject()) {
            validateDefaults(schema.path("items"), path.child("items"), errors);
        }
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            validateDefaults(property.getValue(), path.child("properties").key(property.getKey()), errors);
        }
    }
}
