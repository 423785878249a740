package org.nakhoda.apiserver.security.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.api.validation.FieldPath;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A place in a file of configuration. Reading never fails: what is wrong is told to {@code faults} under the place's path, and
 * reads as if it were left out.
 */
record ConfigFileField(JsonNode value, FieldPath path, Consumer<String> faults) {
    /** The whole of a file of YAML or JSON; empty, with a fault, if it holds no object. */
    static Optional<ConfigFileField> read(Path file, Consumer<String> faults) {
        try {
            JsonNode root = Yaml.parse(Files.readString(file));
            if (root.isObject()) {
                return Optional.of(new ConfigFileField(root, FieldPath.ROOT, faults));
            }
            faults.accept("must hold one object");
        } catch (IOException e) {
            faults.accept(unreadable(e));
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

    static String unreadable(IOException fault) {
        return fault instanceof NoSuchFileException ? "no such file" : "cannot be read: " + fault;
    }

    void fault(String what) {
        faults.accept(path + ": " + what);
    }

    boolean given() {
        return !value.isMissingNode() && !value.isNull();
    }

    ConfigFileField get(String name) {
        return new ConfigFileField(value.path(name), path.child(name), faults);
    }

    /** It has to be an object with no fields but these. */
    void only(List<String> known) {
        if (is(value.isObject(), "an object")) {
            value.propertyNames().stream().filter(name -> !known.contains(name)).forEach(name -> get(name)
                    .fault("unknown field, not one of " + String.join(", ", known)));
        }
    }

    String text() {
        return is(value.isString(), "a string") ? value.asString() : "";
    }

    boolean flag(boolean otherwise) {
        return is(value.isBoolean(), "true or false") ? value.asBoolean() : otherwise;
    }

    List<ConfigFileField> items() {
        return IntStream.range(0, is(value.isArray(), "a list") ? value.size() : 0)
                .mapToObj(i -> new ConfigFileField(value.get(i), path.index(i), faults))
                .toList();
    }

    List<String> texts() {
        return items().stream().map(ConfigFileField::text).toList();
    }

    /** The choice whose text this is; to leave it out is a fault, too. */
    <T> Optional<T> oneOf(List<T> choices) {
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
