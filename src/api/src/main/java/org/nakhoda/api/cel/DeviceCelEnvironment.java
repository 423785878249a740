package org.nakhoda.api.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.extensions.CelExtensions;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.cel.ExpressionCompiler.CompilationException;
import org.nakhoda.api.quantity.Quantity;

/** Expressions that select devices: over {@code device} with its driver, attributes and capacity. */
public final class DeviceCelEnvironment {
    private static final StructType DEVICE = AdmissionTypes.struct(
            "kubernetes.DRADevice",
            Map.of(
                    "driver",
                    SimpleType.STRING,
                    "allowMultipleAllocations",
                    SimpleType.BOOL,
                    "attributes",
                    byDomain(SimpleType.DYN),
                    "capacity",
                    byDomain(OpaqueTypes.QUANTITY)));
    private static final CelTypeProvider TYPES = new CelTypeProvider() {
        @Override
        public ImmutableCollection<CelType> types() {
            return ImmutableList.of(DEVICE);
        }

        @Override
        public Optional<CelType> findType(String name) {
            return name.equals(DEVICE.name()) ? Optional.of(DEVICE) : Optional.empty();
        }
    };
    private static final ExpressionCompiler EXPRESSIONS = ExpressionCompiler.over(
            TYPES, Map.of("device", DEVICE), language -> language.addCompilerLibraries(CelExtensions.bindings()));
    private static final int MOST_PROGRAMS = 256;
    private static final Map<String, ExpressionCompiler.Compiled> PROGRAMS = new ConcurrentHashMap<>();

    /** A device as expressions see it. A name without a domain is of the driver's. */
    public static final class Description {
        private final String driver;
        private final ByDomain attributes = new ByDomain();
        private final ByDomain capacity = new ByDomain();
        private final Map<String, Object> fields;

        public Description(String driver, boolean shared) {
            this.driver = driver;
            this.fields = Map.of(
                    "driver",
                    driver,
                    "allowMultipleAllocations",
                    shared,
                    "attributes",
                    attributes,
                    "capacity",
                    capacity);
        }

        /** @param value a Boolean, a Long or a String */
        public void attribute(String name, Object value) {
            put(attributes, name, value);
        }

        public void version(String name, String text) throws ExpressionException {
            try {
                put(attributes, name, SemanticVersion.parse(text, false));
            } catch (IllegalArgumentException e) {
                throw new ExpressionException("attribute " + name + ": " + e.getMessage());
            }
        }

        public void capacity(String name, Quantity amount) {
            put(capacity, name, amount);
        }

        private void put(ByDomain values, String name, Object value) {
            int slash = name.indexOf('/');
            values.known
                    .computeIfAbsent(slash < 0 ? driver : name.substring(0, slash), domain -> new HashMap<>())
                    .put(name.substring(slash + 1), value);
        }
    }

    /** Has every domain, so that expressions can ask what is in one without asking whether it is there. */
    private static final class ByDomain extends AbstractMap<String, Map<String, Object>> {
        private final Map<String, Map<String, Object>> known = new HashMap<>();

        @Override
        public Map<String, Object> get(Object domain) {
            return known.getOrDefault(domain, Map.of());
        }

        @Override
        public Set<Entry<String, Map<String, Object>>> entrySet() {
            return known.entrySet();
        }
    }

    private DeviceCelEnvironment() {}

    private static CelType byDomain(CelType value) {
        return MapType.create(SimpleType.STRING, MapType.create(SimpleType.STRING, value));
    }

    public static boolean selects(String expression, Description device) throws ExpressionException {
        try {
            if (program(expression).value(Map.of("device", device.fields), new CostBudget())
                    instanceof Boolean selected) {
                return selected;
            }
            throw new ExpressionException("the result is not a bool");
        } catch (CompilationException | EvaluationFailure e) {
            throw new ExpressionException(e.getMessage());
        }
    }

    private static ExpressionCompiler.Compiled program(String expression) throws CompilationException {
        ExpressionCompiler.Compiled program = PROGRAMS.get(expression);
        if (program == null) {
            program = EXPRESSIONS.compile("expression", expression, SimpleType.BOOL);
            if (PROGRAMS.size() >= MOST_PROGRAMS) {
                PROGRAMS.clear();
            }
            PROGRAMS.put(expression, program);
        }
        return program;
    }

    /** What is wrong with an expression; empty if it can judge a device. */
    public static Optional<String> fault(String text) {
        try {
            EXPRESSIONS.compile("expression", text, SimpleType.BOOL);
            return Optional.empty();
        } catch (CompilationException e) {
            return Optional.of(e.getMessage());
        }
    }
}
