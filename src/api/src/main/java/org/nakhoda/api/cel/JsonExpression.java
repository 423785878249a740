package org.nakhoda.api.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.NullValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** An expression of a configuration file over one JSON object, such as the {@code claims} of a token. Immutable. */
public final class JsonExpression {
    private static final CelTypeProvider NO_TYPES = new CelTypeProvider() {
        @Override
        public ImmutableCollection<CelType> types() {
            return ImmutableList.of();
        }

        @Override
        public Optional<CelType> findType(String name) {
            return Optional.empty();
        }
    };
    private static final Map<String, ExpressionCompiler> COMPILERS = new ConcurrentHashMap<>();

    private final String variable;
    private final ExpressionCompiler.Compiled compiled;

    private JsonExpression(String variable, ExpressionCompiler.Compiled compiled) {
        this.variable = variable;
        this.compiled = compiled;
    }

    public static JsonExpression compile(String variable, String text) throws ExpressionException {
        try {
            ExpressionCompiler compiler = COMPILERS.computeIfAbsent(
                    variable,
                    name -> ExpressionCompiler.over(
                            NO_TYPES, Map.of(name, MapType.create(SimpleType.STRING, SimpleType.DYN))));
            return new JsonExpression(variable, compiler.compile(text, UnaryOperator.identity()));
        } catch (ExpressionCompiler.CompilationException e) {
            throw new ExpressionException(e.getMessage());
        }
    }

    /** Whether its type, as far as it is known before it runs, allows {@link #holds}. */
    public boolean mayBeCondition() {
        return compiled.result().equals(SimpleType.BOOL) || compiled.result().equals(SimpleType.DYN);
    }

    public boolean holds(JsonNode input) throws ExpressionException {
        if (value(input) instanceof Boolean result) {
            return result;
        }
        throw new ExpressionException("expression '" + compiled.text() + "' must evaluate to a bool");
    }

    public String text(JsonNode input) throws ExpressionException {
        if (value(input) instanceof String result) {
            return result;
        }
        throw new ExpressionException("expression '" + compiled.text() + "' must evaluate to a string");
    }

    /** For a string, a list of strings or null. Empty strings are left out. */
    public List<String> texts(JsonNode input) throws ExpressionException {
        Object value = value(input);
        List<String> texts = new ArrayList<>();
        for (Object item : value instanceof Iterable<?> list ? list : Collections.singletonList(value)) {
            if (item instanceof String text) {
                texts.add(text);
            } else if (item != null && !(item instanceof NullValue)) {
                throw new ExpressionException(
                        "expression '" + compiled.text() + "' must evaluate to a string or a list of strings");
            }
        }
        texts.removeIf(String::isEmpty);
        return texts;
    }

    private Object value(JsonNode input) throws ExpressionException {
        try {
            return compiled.value(Map.of(variable, celValue(input)), new CostBudget());
        } catch (EvaluationFailure e) {
            throw new ExpressionException("expression '" + compiled.text() + "' resulted in error: " + e.getMessage());
        }
    }

    private static Object celValue(JsonNode json) {
        if (json.isObject()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            json.properties().forEach(field -> fields.put(field.getKey(), celValue(field.getValue())));
            return fields;
        }
        if (json.isArray()) {
            return json.valueStream().map(JsonExpression::celValue).toList();
        }
        if (json.isIntegralNumber() && json.canConvertToLong()) {
            return json.longValue();
        }
        if (json.isNumber()) {
            return json.numberValue().doubleValue();
        }
        if (json.isBoolean()) {
            return json.booleanValue();
        }
        return json.isString() ? json.stringValue() : NullValue.NULL_VALUE;
    }
}
