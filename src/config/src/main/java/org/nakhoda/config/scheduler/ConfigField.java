package org.nakhoda.config.scheduler;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.nakhoda.api.apiextensions.DurationFormatParser;
import org.nakhoda.api.schema.Schema;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.databind.JsonNode;

/**
 * A place in the file, which may be empty. Reading it gives a default for what is missing or wrong, and notes what is wrong.
 *
 * @param faults of the whole file
 */
record ConfigField(JsonNode value, String path, List<String> faults) {
    ConfigField at(String name) {
        return new ConfigField(value.path(name), path.isEmpty() ? name : path + "." + name, faults);
    }

    boolean isSet() {
        return !value.isMissingNode() && !value.isNull();
    }

    void fault(String what) {
        faults.add((path.isEmpty() ? "the top level" : path) + ": " + what);
    }

    /** An object without other fields than these: one that is misspelled would do nothing. */
    ConfigField only(String... names) {
        if (isSet() && !value.isObject()) {
            fault("must be an object with the fields " + String.join(", ", names));
        }
        value.propertyNames().stream()
                .filter(name -> !List.of(names).contains(name))
                .forEach(name -> at(name).fault("unknown field; supported fields: " + String.join(", ", names)));
        return this;
    }

    List<ConfigField> items() {
        if (!value.isArray()) {
            if (isSet()) {
                fault("must be a list");
            }
            return List.of();
        }
        return IntStream.range(0, value.size())
                .mapToObj(index -> new ConfigField(value.get(index), path + "[" + index + "]", faults))
                .toList();
    }

    /** @param absent null if it must be there */
    String text(String absent) {
        if (value.isString() && !value.stringValue().isEmpty()) {
            return value.stringValue();
        }
        if (absent == null || isSet() && !value.isString()) {
            fault("must be a string");
        }
        return absent == null ? "" : absent;
    }

    String oneOf(List<String> allowed, String absent) {
        String text = text(absent);
        if (!text.isEmpty() && !allowed.contains(text)) {
            fault("\"" + text + "\" must be one of " + String.join(", ", allowed));
        }
        return text;
    }

    int number(int least, int most, int absent) {
        if (value.isIntegralNumber()
                && value.canConvertToInt()
                && value.intValue() >= least
                && value.intValue() <= most) {
            return value.intValue();
        }
        if (isSet()) {
            fault("must be an integer from " + least + " to " + most);
        }
        return absent;
    }

    boolean flag() {
        if (isSet() && !value.isBoolean()) {
            fault("must be true or false");
        }
        return value.isBoolean() && value.booleanValue();
    }

    Duration duration(Duration absent) {
        try {
            Duration duration = isSet() ? DurationFormatParser.parse(value.asString("")) : Duration.ZERO;
            if (!duration.isNegative()) {
                return duration.isZero() ? absent : duration;
            }
        } catch (IllegalArgumentException e) {
            // said below
        }
        fault("must be a duration, such as 5s");
        return absent;
    }

    /** As the same is judged in a pod. */
    void validate(Schema schema, BiConsumer<FieldPath, FieldErrors> rules) {
        int before = faults.size();
        shape(schema);
        FieldErrors errors = new FieldErrors();
        if (faults.size() == before) {
            rules.accept(FieldPath.of(path), errors);
        }
        errors.causes().forEach(cause -> faults.add(cause.field() + ": " + cause.message()));
    }

    private void shape(Schema schema) {
        if (!isSet()) {
            return;
        }
        switch (schema.type()) {
            case ARRAY -> items().forEach(item -> item.shape(schema.items()));
            case OBJECT -> {
                only(schema.properties().keySet().toArray(String[]::new));
                schema.properties().forEach((name, inner) -> at(name).shape(inner));
            }
            case INTEGER -> number(Integer.MIN_VALUE, Integer.MAX_VALUE, 0);
            default -> text("");
        }
    }
}
