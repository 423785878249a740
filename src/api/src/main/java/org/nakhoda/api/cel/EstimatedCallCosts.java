package org.nakhoda.api.cel;

import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import java.util.List;

/**
 * What Kubernetes' functions, and those that it takes from the language's extensions, cost at most, and how large their
 * results get: the bounds that belong to {@link RuntimeCallCosts}.
 */
final class EstimatedCallCosts {
    private static final int PATTERN_LENGTH = 128;
    private static final CostRange ADDRESS = new CostRange(4, 16);

    private EstimatedCallCosts() {}

    /**
     * An argument, or the target of a member.
     *
     * @param size how large its value is
     * @param elements how large a list's elements are; null if it is none
     */
    record Argument(CelExpr expression, CelType type, CostRange size, CostRange elements) {}

    /** @param result null if the result's size is not known, or is that of its type */
    record Estimate(CostRange cost, CostRange result) {
        static Estimate of(CostRange cost) {
            return new Estimate(cost, null);
        }
    }

    /** @return null for what the language's own table knows */
    static Estimate of(String function, Argument target, List<Argument> arguments) {
        return switch (function) {
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" -> target == null ? null : search(target);
            case "url", "jsonpatch.escapeKey" -> sameSize(arguments.get(0));
            case "lowerAscii", "upperAscii", "substring", "trim" -> target == null ? null : sameSize(target);
            case "replace" -> target == null ? null : replace(target.size(), arguments);
            case "split" -> target == null ? null : split(target.size(), arguments);
            case "join" -> target == null ? null : join(target, arguments);
            case "find", "findAll" ->
                target == null ? null : find(target.size(), arguments.get(0).size());
            case "validate" ->
                Estimate.of(characters(arguments.get(0).size())
                        .times(PATTERN_LENGTH * RuntimeCallCosts.PER_PATTERN_CHARACTER));
            case "containsIP" -> Estimate.of(characters(ADDRESS.plus(ADDRESS)).plus(parsed(arguments.get(0))));
            case "containsCIDR" ->
                Estimate.of(characters(ADDRESS.plus(ADDRESS))
                        .plus(characters(ADDRESS))
                        .plus(CostRange.ONE)
                        .plus(parsed(arguments.get(0))));
            case "fieldSelector", "labelSelector" ->
                Estimate.of(selector(arguments.get(0).size()));
            case "sets.contains", "sets.intersects" ->
                Estimate.of(pairs(arguments).plus(CostRange.ONE));
            case "sets.equivalent" -> Estimate.of(pairs(arguments).times(2.0).plus(CostRange.ONE));
            case "slice", "flatten" ->
                target == null
                        ? null
                        : made(target.size(), CostRange.upTo(target.size().max()));
            case "reverse" -> target == null ? null : reversed(target);
            case "sort", "distinct", SortBy.SORT ->
                target == null
                        ? null
                        : made(
                                target.size().times(target.size()),
                                CostRange.upTo(target.size().max()));
            case "lists.range" -> made(range(arguments.get(0)), range(arguments.get(0)));
            case "check" -> Estimate.of(CostRange.exactly(RuntimeCallCosts.AUTHORIZATION));
            case "_==_" -> opaque(arguments) ? Estimate.of(CostRange.ONE) : null;
            case "format" -> target == null ? null : Estimate.of(characters(target.size()));
            default -> null;
        };
    }

    private static CostRange pairs(List<Argument> lists) {
        return lists.get(0).size().times(lists.get(1).size());
    }

    private static Estimate made(CostRange steps, CostRange size) {
        return new Estimate(steps.plus(CostRange.exactly(RuntimeCallCosts.MADE)), size);
    }

    private static Estimate reversed(Argument target) {
        return target.type().kind() == CelKind.LIST ? made(target.size(), target.size()) : sameSize(target);
    }

    private static CostRange range(Argument count) {
        boolean constant = count.expression().getKind() == Kind.CONSTANT;
        return constant
                ? CostRange.exactly(Math.max(0, count.expression().constant().int64Value()))
                : CostRange.UNKNOWN;
    }

    static CostRange characters(CostRange size) {
        return size.times(RuntimeCallCosts.PER_CHARACTER);
    }

    private static Estimate sameSize(Argument text) {
        return new Estimate(characters(text.size()), text.size());
    }

    private static Estimate search(Argument target) {
        if (target.type().kind() != CelKind.LIST) {
            return Estimate.of(characters(target.size()));
        }
        CelKind element = target.type().parameters().get(0).kind();
        boolean text = element == CelKind.STRING || element == CelKind.BYTES;
        CostRange each = text ? CostRange.ONE.plus(characters(target.elements())) : CostRange.ONE;
        return Estimate.of(target.size().times(each));
    }

    /** Each occurrence grows or shrinks; an empty one stands before and after every character. */
    private static Estimate replace(CostRange text, List<Argument> arguments) {
        CostRange old = arguments.get(0).size();
        CostRange with = arguments.get(1).size();
        long most;
        long kept = 0;
        if (old.min() == 0) {
            most = CostRange.sum(text.max(), 1);
            kept = text.max();
        } else if (with.max() <= old.min()) {
            most = 0;
            kept = text.max();
        } else {
            most = (long) Math.ceil((double) text.max() / old.min());
        }
        long least;
        long left = 0;
        if (old.max() == 0) {
            least = CostRange.sum(text.min(), 1);
            left = text.min();
        } else if (old.max() <= with.min()) {
            least = 0;
            left = text.min();
        } else {
            least = (long) Math.ceil((double) text.min() / old.max());
        }
        CostRange result = new CostRange(least, most).times(with).plus(new CostRange(left, kept));
        return new Estimate(text.times(2 * RuntimeCallCosts.PER_CHARACTER), result);
    }

    private static Estimate split(CostRange text, List<Argument> arguments) {
        long most = text.max();
        if (arguments.size() > 1) {
            CelExpr limit = arguments.get(1).expression();
            if (limit.getKind() == Kind.CONSTANT) {
                most = limit.constant().int64Value();
            }
        }
        return new Estimate(
                text.times(2 * RuntimeCallCosts.PER_CHARACTER), CostRange.upTo(most < 0 ? Long.MAX_VALUE : most));
    }

    private static Estimate join(Argument target, List<Argument> arguments) {
        CostRange list = target.size();
        CostRange size = target.elements() == null ? CostRange.NONE : list.times(target.elements());
        if (!arguments.isEmpty()) {
            CostRange separators = new CostRange(Math.max(0, list.min() - 1), Math.max(0, list.max() - 1));
            size = size.plus(arguments.get(0).size().times(separators));
        }
        return new Estimate(characters(size), size);
    }

    private static Estimate find(CostRange text, CostRange pattern) {
        CostRange cost =
                characters(text.plus(CostRange.ONE)).times(pattern.times(RuntimeCallCosts.PER_PATTERN_CHARACTER));
        return new Estimate(cost, CostRange.upTo(text.max()));
    }

    private static CostRange parsed(Argument other) {
        return other.type().kind() == CelKind.STRING ? characters(other.size()) : CostRange.NONE;
    }

    private static CostRange selector(CostRange length) {
        return CostRange.exactly(ExpressionStepCosts.LIST)
                .plus(characters(length))
                .plus(length.times(0.5).times((double) (ExpressionStepCosts.LIST + ExpressionStepCosts.STRUCT)));
    }

    private static boolean opaque(List<Argument> arguments) {
        return OpaqueTypes.knows(arguments.get(0).type())
                && arguments.get(0).type().equals(arguments.get(1).type());
    }
}
