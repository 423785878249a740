package org.nakhoda.api.schema;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Which values the fields of built-in kinds may have that have only a few, as they are published. */
public final class EnumValues {
    private static final Map<String, List<String>> ALL = read();

    private EnumValues() {}

    private static Map<String, List<String>> read() {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(EnumValues.class.getResourceAsStream("choices.txt")), StandardCharsets.UTF_8))) {
            return in.lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 3))
                    .collect(Collectors.toUnmodifiableMap(
                            words -> words[0] + " " + words[1], words -> List.of(words[2].split(",", -1))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty if anything may be there. Of a list or a map, what its elements may be. */
    public static List<String> of(String definition, String field) {
        return ALL.getOrDefault(definition + " " + field, List.of());
    }

    /** Every type and field that has choices, with a space between. */
    static Map<String, List<String>> all() {
        return ALL;
    }
}
