package org.nakhoda.api.schema.build;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How Kubernetes' Go types declare their fields, which neither OpenAPI nor protobuf's descriptors tell: whether a zero says
 * something, and whether a field is there that nobody has set. The facts are in {@code go-types.txt}, printed from the types
 * themselves.
 */
public final class GoTypes {
    private static final Pattern FIELD = Pattern.compile("([^=*!+^]+)(?:=([^*!+^]+))?([*!+^]?)(\\w*)");

    /**
     * @param pointer whether it may be absent, so that a zero is a value
     * @param always whether JSON has it though it is zero, or nothing is in it
     * @param embedded the type whose fields are the owner's in JSON; empty if it is a field like any other
     */
    public record Field(String jsonName, boolean pointer, boolean always, String embedded) {}

    /** By message and name on the wire. */
    private final Map<String, Map<String, Field>> messages = new HashMap<>();

    private GoTypes() {}

    public static GoTypes read() {
        GoTypes types = new GoTypes();
        try (InputStream in = GoTypes.class.getResourceAsStream("go-types.txt")) {
            if (in == null) {
                throw new IllegalStateException("go-types.txt is missing beside " + GoTypes.class.getName());
            }
            new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(types::add);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read go-types.txt", e);
        }
        return types;
    }

    private void add(String line) {
        String[] words = line.split(" ");
        Map<String, Field> fields = messages.computeIfAbsent(words[0], m -> new LinkedHashMap<>());
        for (int i = 1; i < words.length; i++) {
            Matcher field = FIELD.matcher(words[i]);
            if (!field.matches()) {
                throw new IllegalStateException("go-types.txt has an unknown notation: " + words[i]);
            }
            String mark = field.group(3);
            fields.put(
                    field.group(1),
                    new Field(
                            field.group(2) == null ? field.group(1) : field.group(2),
                            mark.equals("*"),
                            mark.equals("!") || mark.equals("+"),
                            field.group(4)));
        }
    }

    /**
     * @param field its name on the wire
     * @return empty if Go does not declare it
     * @throws IllegalStateException if Go does not declare the message
     */
    public Optional<Field> find(String message, String field) {
        return Optional.ofNullable(fields(message).get(field));
    }

    private Map<String, Field> fields(String message) {
        Map<String, Field> fields = messages.get(message);
        if (fields == null) {
            throw new IllegalStateException("go-types.txt does not contain " + message + ": regenerate it");
        }
        return fields;
    }

    /**
     * All fields that a definition has in JSON, by their names there.
     *
     * @param definition OpenAPI's name, such as {@code io.k8s.api.core.v1.Volume}
     */
    Map<String, Field> inJson(String definition) {
        Map<String, Field> found = new HashMap<>();
        collect(definition.replaceFirst("^io\\.k8s\\.", "k8s.io.").replace('-', '_'), found);
        return found;
    }

    private void collect(String message, Map<String, Field> found) {
        for (Field field : fields(message).values()) {
            if (field.embedded().isEmpty()) {
                found.put(field.jsonName(), field);
            } else {
                collect(message.substring(0, message.lastIndexOf('.') + 1) + field.embedded(), found);
            }
        }
    }
}
