package org.nakhoda.api.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelComprehension;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import java.util.ArrayList;
import java.util.List;

/**
 * The worst that a checked expression can cost, by the sizes that a schema allows: each step as {@link ExpressionStepCosts} counts it, the
 * steps of a loop as often as its range has elements. What the schema says of a value is found by the path on which the
 * expression has reached it. Of one expression.
 */
final class StaticCostEstimator {
    private final CelAbstractSyntaxTree tree;
    private final ExpressionSizeEstimates values;

    private StaticCostEstimator(CelAbstractSyntaxTree tree, SchemaSizeEstimates root) {
        this.tree = tree;
        this.values = new ExpressionSizeEstimates(tree, root);
    }

    /** @param root sizes of the value that is {@code self}, and {@code oldSelf}; null if nothing is known */
    static long most(CelAbstractSyntaxTree tree, SchemaSizeEstimates root) {
        return new StaticCostEstimator(tree, root).cost(tree.getExpr()).max();
    }

    private CostRange cost(CelExpr expr) {
        return switch (expr.getKind()) {
            case IDENT -> ident(expr);
            case SELECT -> select(expr);
            case CALL -> call(expr);
            case LIST -> list(expr);
            case MAP -> map(expr);
            case STRUCT -> {
                CostRange sum = CostRange.exactly(ExpressionStepCosts.STRUCT);
                for (CelExpr.CelStruct.Entry field : expr.struct().entries()) {
                    sum = sum.plus(cost(field.value()));
                }
                yield sum;
            }
            case COMPREHENSION -> isBinding(expr.comprehension()) ? binding(expr) : comprehension(expr);
            default -> CostRange.NONE;
        };
    }

    private CostRange ident(CelExpr expr) {
        values.name(expr);
        return CostRange.ONE;
    }

    private CostRange select(CelExpr expr) {
        CelExpr operand = expr.select().operand();
        CostRange sum = cost(operand);
        if (expr.select().testOnly()) {
            return sum;
        }
        values.reach(expr, operand, expr.select().field());
        CelKind kind = values.type(operand).kind();
        boolean looked = kind == CelKind.MAP || kind == CelKind.STRUCT || kind == CelKind.TYPE_PARAM;
        return looked ? sum.plus(CostRange.ONE) : sum;
    }

    private CostRange list(CelExpr expr) {
        CostRange sum = CostRange.exactly(ExpressionStepCosts.LIST);
        CostRange size = null;
        for (CelExpr element : expr.list().elements()) {
            sum = sum.plus(cost(element));
            size = union(size, values.sizeOrUnknown(element));
        }
        values.setEntries(
                expr, new ExpressionSizeEstimates.Entries(true, CostRange.ONE, size == null ? CostRange.NONE : size));
        return sum;
    }

    private CostRange map(CelExpr expr) {
        CostRange sum = CostRange.exactly(ExpressionStepCosts.MAP);
        CostRange keys = null;
        CostRange contents = null;
        for (CelExpr.CelMap.Entry entry : expr.map().entries()) {
            sum = sum.plus(cost(entry.key())).plus(cost(entry.value()));
            keys = union(keys, values.sizeOrUnknown(entry.key()));
            contents = union(contents, values.sizeOrUnknown(entry.value()));
        }
        values.setEntries(
                expr,
                new ExpressionSizeEstimates.Entries(
                        false, keys == null ? CostRange.NONE : keys, contents == null ? CostRange.NONE : contents));
        return sum;
    }

    private static CostRange union(CostRange known, CostRange other) {
        return known == null ? other : known.or(other);
    }

    private CostRange comprehension(CelExpr expr) {
        CelComprehension loop = expr.comprehension();
        CostRange sum = cost(loop.iterRange()).plus(cost(loop.accuInit()));
        values.push(loop.accuVar(), values.of(loop.accuInit()));
        boolean two = !loop.iterVar2().isEmpty();
        if (two) {
            values.push(loop.iterVar(), values.keyOf(loop.iterRange()));
            values.push(loop.iterVar2(), values.valueOf(loop.iterRange()));
        } else {
            values.push(
                    loop.iterVar(),
                    values.overList(loop.iterRange())
                            ? values.valueOf(loop.iterRange())
                            : values.keyOf(loop.iterRange()));
        }
        CostRange once = cost(loop.loopCondition()).plus(cost(loop.loopStep()));
        values.pop(loop.iterVar());
        if (two) {
            values.pop(loop.iterVar2());
        }
        sum = sum.plus(cost(loop.result()));
        values.pop(loop.accuVar());
        CostRange times = values.sizeOrUnknown(loop.iterRange());
        switch (loop.accuInit().getKind()) {
            case CONSTANT -> values.setSize(expr, values.size(loop.accuInit()));
            case LIST, MAP -> {
                values.setSize(expr, times);
                values.setEntries(expr, values.entries(loop.loopStep()));
            }
            default -> {}
        }
        return sum.plus(times.times(once));
    }

    /** What {@code optMap} and its like make: a loop over nothing that only names a value. */
    private static boolean isBinding(CelComprehension loop) {
        return loop.iterRange().getKind() == Kind.LIST
                && loop.iterRange().list().elements().isEmpty()
                && loop.loopCondition().getKind() == Kind.CONSTANT
                && loop.loopCondition().constant().getKind() == CelConstant.Kind.BOOLEAN_VALUE
                && !loop.loopCondition().constant().booleanValue()
                && !ExpressionSizeEstimates.isAccumulator(loop.accuVar());
    }

    private CostRange binding(CelExpr expr) {
        CelComprehension loop = expr.comprehension();
        CostRange sum = cost(loop.iterRange()).plus(cost(loop.accuInit()));
        values.push(loop.accuVar(), values.of(loop.accuInit()));
        sum = sum.plus(cost(loop.result()));
        values.pop(loop.accuVar());
        values.setSize(expr, values.size(loop.result()));
        values.setEntries(expr, values.entries(loop.result()));
        return sum;
    }

    private CostRange call(CelExpr expr) {
        CelCall call = expr.call();
        if (call.function().equals("dyn")) {
            CelExpr value = call.args().get(0);
            CostRange sum = cost(value).plus(CostRange.ONE);
            values.setSize(expr, values.size(value));
            values.setEntries(expr, values.entries(value));
            return sum;
        }
        List<CostRange> costs = new ArrayList<>();
        List<EstimatedCallCosts.Argument> arguments = new ArrayList<>();
        for (CelExpr argument : call.args()) {
            costs.add(cost(argument));
            arguments.add(values.argument(argument));
        }
        CostRange sum = CostRange.NONE;
        EstimatedCallCosts.Argument target = null;
        if (call.target().isPresent()) {
            sum = cost(call.target().get());
            target = values.argument(call.target().get());
        }
        CostRange most = null;
        CostRange result = null;
        List<String> overloads = tree.getReference(expr.id())
                .map(CelReference::overloadIds)
                .map(List::copyOf)
                .orElse(List.of());
        for (String overload : overloads) {
            EstimatedCallCosts.Estimate estimate = EstimatedCallCosts.of(call.function(), target, arguments);
            if (estimate == null) {
                estimate = standard(expr, overload, target, arguments, costs);
            } else {
                estimate = new EstimatedCallCosts.Estimate(estimate.cost().plus(sum(costs)), estimate.result());
            }
            most = union(most, estimate.cost());
            if (estimate.result() != null) {
                result = union(result, estimate.result());
            }
            if (overload.equals("index_list") || overload.equals("index_map")) {
                ExpressionSizeEstimates.Entries indexed =
                        values.entries(call.args().get(0));
                result = indexed == null ? null : indexed.value();
                values.reach(expr, call.args().get(0), overload.equals("index_list") ? "@items" : "@values");
            }
            if (result == null) {
                result = values.size(expr);
            }
        }
        values.setSize(expr, result);
        return most == null ? CostRange.NONE : sum.plus(most);
    }

    private EstimatedCallCosts.Estimate standard(
            CelExpr expr,
            String overload,
            EstimatedCallCosts.Argument target,
            List<EstimatedCallCosts.Argument> arguments,
            List<CostRange> costs) {
        CostRange all = sum(costs);
        CostRange first =
                arguments.isEmpty() ? CostRange.UNKNOWN : arguments.get(0).size();
        CostRange second =
                arguments.size() < 2 ? CostRange.UNKNOWN : arguments.get(1).size();
        return switch (overload) {
            case "string_to_bytes" ->
                estimate(first, all, new CostRange(first.min(), CostRange.product(first.max(), 4)));
            case "bytes_to_string" -> estimate(first, all, new CostRange(first.min() / 4, first.max()));
            case "strings_quote" ->
                estimate(
                        first,
                        all,
                        new CostRange(
                                CostRange.sum(first.min(), 2), CostRange.sum(CostRange.product(first.max(), 2), 2)));
            case "starts_with_string", "ends_with_string" -> estimate(first, all, null);
            case "in_list" -> EstimatedCallCosts.Estimate.of(second.plus(all));
            case "matches", "matches_string" -> {
                CostRange text = target == null ? first : target.size();
                CostRange pattern = target == null ? second : first;
                yield EstimatedCallCosts.Estimate.of(EstimatedCallCosts.characters(text.plus(CostRange.ONE))
                        .times(pattern.times(RuntimeCallCosts.PER_PATTERN_CHARACTER))
                        .plus(all));
            }
            case "contains_string" ->
                EstimatedCallCosts.Estimate.of(EstimatedCallCosts.characters(target.size())
                        .times(EstimatedCallCosts.characters(first))
                        .plus(all));
            case "logical_or", "logical_and" ->
                EstimatedCallCosts.Estimate.of(new CostRange(costs.get(0).min(), all.max()));
            case "conditional" -> conditional(expr, arguments, costs);
            case "add_string", "add_bytes" -> {
                CostRange result = first.plus(second);
                yield estimate(result, all, result);
            }
            case "add_list" -> {
                CelCall call = expr.call();
                ExpressionSizeEstimates.Entries left =
                        values.entries(call.args().get(0));
                values.setEntries(
                        expr,
                        left == null ? null : left.or(values.entries(call.args().get(1))));
                yield new EstimatedCallCosts.Estimate(CostRange.ONE.plus(all), first.plus(second));
            }
            case "less_string",
                    "greater_string",
                    "less_equals_string",
                    "greater_equals_string",
                    "less_bytes",
                    "greater_bytes",
                    "less_equals_bytes",
                    "greater_equals_bytes",
                    "equals",
                    "not_equals" -> {
                long most = Math.min(first.max(), second.max());
                yield estimate(new CostRange(most > 0 ? 1 : 0, most), all, null);
            }
            default -> EstimatedCallCosts.Estimate.of(CostRange.ONE.plus(all));
        };
    }

    private static EstimatedCallCosts.Estimate estimate(CostRange traversed, CostRange arguments, CostRange result) {
        return new EstimatedCallCosts.Estimate(
                EstimatedCallCosts.characters(traversed).plus(arguments), result);
    }

    private EstimatedCallCosts.Estimate conditional(
            CelExpr expr, List<EstimatedCallCosts.Argument> arguments, List<CostRange> costs) {
        ExpressionSizeEstimates.Entries yes = values.entries(expr.call().args().get(1));
        values.setEntries(
                expr,
                yes == null ? null : yes.or(values.entries(expr.call().args().get(2))));
        return new EstimatedCallCosts.Estimate(
                costs.get(0).plus(costs.get(1).or(costs.get(2))),
                arguments.get(1).size().or(arguments.get(2).size()));
    }

    private static CostRange sum(List<CostRange> costs) {
        return costs.stream().reduce(CostRange.NONE, CostRange::plus);
    }
}
