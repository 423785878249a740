package org.nakhoda.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.scheduling.PodSchedulingKind;
import org.nakhoda.api.schema.BuiltinSchemas;
import org.nakhoda.api.schema.Schema;

/**
 * Checks the field names in main code against the API's schemas, because a JSON tree reads a misspelt field as empty. Each name must
 * exist in some schema, and in a chain such as {@code path("spec").path("replicas")} each must exist below the one before it. The test
 * does not know which kind an expression reads. Exceptions are listed in {@code json-field-exceptions.txt}.
 */
class JsonFieldNamesTest {
    private static final Path HOME = Path.of(System.getProperty("nakhoda.home"));

    /** The modules that handle API objects as JSON trees. The others use trees for their own files and protocols. */
    private static final List<String> MODULES =
            List.of("src/api", "src/client", "apiserver-war", "controllers-ejb", "scheduler-ejb");

    /** Jackson's accessors in a chain, or one of {@code JsonTree}'s. The first alternative skips comments. */
    private static final Pattern ACCESS = Pattern.compile(
            "(?m)^\\s*+(?:/?\\*|//).*+"
                    + "|(?:\\.(?:path|at|has|hasNonNull|required|withObject|withArray|withObjectProperty|withArrayProperty)\\(\"[^\"]*+\"\\)\\s*+)++"
                    + "|(?:JsonTree\\.|(?<![.\\w]))(?:at|text)\\([\\w.]++(?:, \"\\w++\"){1,2}\\)"
                    + "|(?:JsonTree\\.|(?<![.\\w]))(?:number|flag|objects|child|childOrNull|list|absent|default[A-Z]\\w++)\\(\\s*+[\\w.]++,\\s*+\"\\w++\"");

    private static final Pattern LITERAL = Pattern.compile("\"([^\"]*+)\"");

    /** The schemas that fields of each name have. */
    private static final Map<String, List<Schema>> FIELDS = fields();

    private static Map<String, List<Schema>> fields() {
        Map<String, List<Schema>> fields = new HashMap<>();
        Set<String> visited = new HashSet<>();
        BuiltinSchemas.names().forEach(name -> collect(BuiltinSchemas.of(name), fields, visited));
        BuiltinCatalogue.instance().all().forEach(type -> collect(type.schema(), fields, visited));
        collect(PodSchedulingKind.declare().schema(), fields, visited);
        // One free-form field named status must not excuse every misspelling below the others.
        fields.values().stream()
                .filter(schemas ->
                        schemas.stream().anyMatch(schema -> !schema.properties().isEmpty()))
                .forEach(schemas -> schemas.removeIf(JsonFieldNamesTest::isFreeForm));
        return fields;
    }

    private static boolean isFreeForm(Schema schema) {
        return schema.type() == Schema.Type.ANY || (schema.values() != null && isFreeForm(schema.values()));
    }

    private static void collect(Schema schema, Map<String, List<Schema>> fields, Set<String> visited) {
        if (schema == null || (schema.name() != null && !visited.add(schema.name()))) {
            return;
        }
        schema.properties().forEach((name, field) -> {
            fields.computeIfAbsent(name, key -> new ArrayList<>()).add(field);
            collect(field, fields, visited);
        });
        collect(schema.items(), fields, visited);
        collect(schema.values(), fields, visited);
    }

    @Test
    void every_field_that_main_code_names_is_in_a_schema() throws IOException {
        Set<String> unknown = new TreeSet<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(HOME.resolve(module).resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String type = file.getFileName().toString().replace(".java", "");
                    unknownFields(Files.readString(file)).forEach(field -> unknown.add(type + " " + field));
                }
            }
        }
        Set<String> exceptions = exceptions();

        assertThat(unknown)
                .as("misspelt fields, or ones to explain in json-field-exceptions.txt")
                .filteredOn(
                        found -> !exceptions.contains(found) && !exceptions.contains(found.replaceFirst(" .*", " *")))
                .isEmpty();
    }

    @Test
    void a_misspelt_or_misplaced_field_is_found() {
        assertThat(unknownFields("""
                pod.path("spec").path("hostNetwork"); pod.at("/spec/containers/0/image"); pod.at("/metadata/labels/any");
                pod.path("spec").path("hostNetwrok"); pod.at("/metadata/replicas"); JsonTree.text(pod, "status", "fase");
                JsonTree.flag(spec, "hostPid");"""))
                .containsExactly("spec.hostNetwrok", "metadata.replicas", "status.fase", "hostPid");
    }

    private static List<String> unknownFields(String source) {
        List<String> unknown = new ArrayList<>();
        ACCESS.matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(access -> !access.matches("\\s*+[/*].*"))
                .forEach(access -> {
                    List<String> path = LITERAL.matcher(access)
                            .results()
                            .map(literal -> literal.group(1))
                            .flatMap(text -> text.startsWith("/")
                                    ? Arrays.stream(text.substring(1).split("/"))
                                    : Stream.of(text))
                            .toList();
                    if (!exists(path)) {
                        unknown.add(String.join(".", path));
                    }
                });
        return unknown;
    }

    /** Keys of labels and annotations, which have a dot, a slash or a dash, are not fields. */
    private static boolean exists(List<String> path) {
        return !path.get(0).matches("[a-zA-Z]\\w*")
                || FIELDS.getOrDefault(path.get(0), List.of()).stream()
                        .anyMatch(schema -> has(schema, path.subList(1, path.size())));
    }

    private static boolean has(Schema schema, List<String> path) {
        if (path.isEmpty() || schema.type() == Schema.Type.ANY) {
            return true;
        }
        Schema next = schema.values() != null
                ? schema.values()
                : path.get(0).matches("\\d+")
                        ? schema.items()
                        : schema.properties().get(path.get(0));
        return next != null && has(next, path.subList(1, path.size()));
    }

    /** @return entries of the form {@code Class field} */
    private static Set<String> exceptions() throws IOException {
        Set<String> exceptions = new HashSet<>();
        try (InputStream in = JsonFieldNamesTest.class.getResourceAsStream("json-field-exceptions.txt")) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> {
                        List<String> words = List.of(line.split(" ", -1));
                        words.stream().skip(1).forEach(field -> exceptions.add(words.get(0) + " " + field));
                    });
        }
        return exceptions;
    }
}
