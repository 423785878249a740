package org.nakhoda.apiserver.configfile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nakhoda.api.apiextensions.DurationFormatParser;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.cel.JsonExpression;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A place in a file of configuration. Reading never fails: what is wrong is told to {@code faults} under the place's path, and
 * reads as if it were left out.
 */
public record ConfigFileField(JsonNode value, FieldPath path, Consumer<String> faults) {
    /** The whole of a file of YAML or JSON; empty, with a fault, if it holds no object. */
    public static Optional<ConfigFileField> read(Path file, Consumer<String> faults) {
        try {
            return parse(Files.readString(file), faults);
        } catch (IOException e) {
            faults.accept(unreadable(e));
            return Optional.empty();
        }
    }

    static Optional<ConfigFileField> parse(String text, Consumer<String> faults) {
        try {
            JsonNode root = Yaml.parse(text);
            if (root.isObject()) {
                return Optional.of(new ConfigFileField(root, FieldPath.ROOT, faults));
            }
            faults.accept("must hold one object");
        } catch (YamlException | JacksonException e) {
            faults.accept(withoutExcerpts(e.getMessage()));
        }
        return Optional.empty();
    }

    /** The parser shows the lines at fault, indented, and they may hold a credential. */
    private static String withoutExcerpts(String fault) {
        return fault.lines()
                .filter(line -> !line.startsWith("  "))
                .map(String::strip)
                .collect(Collectors.joining(" "));
    }

    public static String unreadable(IOException fault) {
        return fault instanceof NoSuchFileException ? "no such file" : "cannot be read: " + fault;
    }

    public void fault(String what) {
        faults.accept(path + ": " + what);
    }

    public boolean given() {
        return !value.isMissingNode() && !value.isNull();
    }

    public ConfigFileField get(String name) {
        return new ConfigFileField(value.path(name), path.child(name), faults);
    }

    /** It has to be an object with no fields but these. */
    public void only(List<String> known) {
        if (is(value.isObject(), "an object")) {
            value.propertyNames().stream().filter(name -> !known.contains(name)).forEach(name -> get(name)
                    .fault("unknown field, not one of " + String.join(", ", known)));
        }
    }

    public String text() {
        return is(value.isString(), "a string") ? value.asString() : "";
    }

    /** Leaving it out is an error. */
    public String requiredText() {
        String text = text();
        if (text.isEmpty() && (!given() || value.isString())) {
            fault("is required");
        }
        return text;
    }

    public int positiveNumber(int otherwise) {
        return is(value.isInt() && value.intValue() > 0, "a positive integer") ? value.intValue() : otherwise;
    }

    public Duration duration(Duration otherwise) {
        try {
            Duration duration = given() ? DurationFormatParser.parse(text()) : otherwise;
            if (duration.toMillis() > 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        fault("must be a positive duration, such as 30s");
        return otherwise;
    }

    /** A CEL expression over one variable; empty if it has an error. */
    public Optional<JsonExpression> expression(String variable) {
        String text = requiredText();
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(JsonExpression.compile(variable, text));
        } catch (ExpressionException e) {
            fault(e.getMessage());
            return Optional.empty();
        }
    }

    /** An {@link #expression} that evaluates to a bool. */
    public Optional<JsonExpression> condition(String variable) {
        Optional<JsonExpression> condition = expression(variable);
        if (condition.filter(found -> !found.mayBeCondition()).isPresent()) {
            fault("must evaluate to a bool");
        }
        return condition;
    }

    /** Checks the {@code kind} and the {@code apiVersion} of this object. */
    public void requireKind(String kind, String group, String... versions) {
        get("kind").oneOf(List.of(kind));
        get("apiVersion")
                .oneOf(Stream.of(versions).map(version -> group + "/" + version).toList());
    }

    public boolean flag(boolean otherwise) {
        return is(value.isBoolean(), "true or false") ? value.asBoolean() : otherwise;
    }

    public List<ConfigFileField> items() {
        return IntStream.range(0, is(value.isArray(), "a list") ? value.size() : 0)
                .mapToObj(i -> new ConfigFileField(value.get(i), path.index(i), faults))
                .toList();
    }

    public List<String> texts() {
        return items().stream().map(ConfigFileField::text).toList();
    }

    /** The choice whose text this is; to leave it out is a fault, too. */
    public <T> Optional<T> oneOf(List<T> choices) {
        Optional<T> chosen = choices.stream()
                .filter(choice -> value.isString() && choice.toString().equals(value.asString()))
                .findFirst();
        if (chosen.isEmpty()) {
            fault("is " + (given() ? value : "missing") + " and must be "
                    + choices.stream().map(Object::toString).collect(Collectors.joining(" or ")));
        }
        return chosen;
    }

    private boolean is(boolean fits, String what) {
        if (!fits && given()) {
            fault("must be " + what);
        }
        return fits;
    }
}
