package org.nakhoda.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the manual's links lead somewhere, and that the manual and the code name each other correctly. */
class ManualTest {
    private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
    private static final Path MANUAL = HOME.resolve("src/site/markdown");
    private static final Set<String> NOT_SOURCES = Set.of("target", "node_modules", "vendor");
    private static final List<Path> SOURCES = sources();
    private static final List<Path> PAGES = Stream.concat(
                    Stream.of(HOME.resolve("README.md"), HOME.resolve("CONTRIBUTING.md")),
                    SOURCES.stream()
                            .filter(file ->
                                    file.startsWith(MANUAL) && name(file).endsWith(".md")))
            .toList();
    private static final Map<String, List<Path>> FILES_BY_NAME =
            SOURCES.stream().collect(Collectors.groupingBy(ManualTest::name));

    @Test
    void every_relative_link_leads_to_a_file_and_a_heading() {
        assertThat(PAGES)
                .allSatisfy(page ->
                        assertThat(links(page)).as("broken links in %s", page).allMatch(link -> exists(page, link)));
    }

    @Test
    void the_index_lists_every_page() {
        Path index = MANUAL.resolve("index.md");

        assertThat(links(index).map(MANUAL::resolve))
                .containsAll(PAGES.stream()
                        .filter(page -> page.startsWith(MANUAL) && !page.equals(index))
                        .toList());
    }

    /** Source code names a page by its path in the manual. */
    @Test
    void every_page_that_the_source_code_names_exists() {
        Pattern page = Pattern.compile("\\b((?:getting-started|how-to|concepts|reference)/[\\w-]+\\.md(?:#[\\w-]+)?)");

        assertThat(SOURCES.stream()
                        .filter(file -> !PAGES.contains(file))
                        .map(ManualTest::read)
                        .filter(text -> text.contains(".md"))
                        .flatMap(text -> matches(page, text)))
                .isNotEmpty()
                .allMatch(link -> exists(MANUAL.resolve("index.md"), link));
    }

    @Test
    void every_class_in_the_code_map_and_on_the_jakarta_page_exists() {
        Pattern type = Pattern.compile("`([A-Z][a-z]\\w*)`");

        assertThat(Stream.of("code-map.md", "jakarta-ee.md")
                        .flatMap(page ->
                                matches(type, read(MANUAL.resolve("concepts").resolve(page)))))
                .isNotEmpty()
                .allMatch(name -> FILES_BY_NAME.containsKey(name + ".java"));
    }

    @Test
    void every_test_that_a_page_names_exists() {
        Pattern test = Pattern.compile("(?:`|-Dtest=)([A-Z]\\w*[a-z](?:Test|IT|Benchmark)\\b(?:#\\w+)?)");

        assertThat(PAGES.stream().flatMap(page -> matches(test, read(page))))
                .isNotEmpty()
                .allMatch(ManualTest::testExists);
    }

    private static boolean testExists(String reference) {
        String[] parts = reference.split("#", -1);
        return FILES_BY_NAME.getOrDefault(parts[0] + ".java", List.of()).stream()
                .anyMatch(file -> parts.length == 1 || read(file).contains(" " + parts[1] + "("));
    }

    private static Stream<String> links(Path page) {
        return matches(Pattern.compile("]\\(([^):\\s]+)\\)"), prose(page));
    }

    private static boolean exists(Path page, String link) {
        String[] parts = link.split("#", -1);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target) && (parts.length == 1 || anchors(target).anyMatch(parts[1]::equals));
    }

    /** The anchors that GitHub gives to the page's headings. */
    private static Stream<String> anchors(Path page) {
        return matches(Pattern.compile("(?m)^#+ (.*)"), prose(page)).map(heading -> heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\w -]", "")
                .replace(' ', '-'));
    }

    private static String prose(Path page) {
        return read(page).replaceAll("(?s)```.*?```", "");
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    /** Tolerates binary files. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Modules count, but not their build output, in which other tests create and delete files. */
    private static boolean isSource(Path directory) {
        if (directory.equals(HOME) || HOME.equals(directory.getParent())) {
            return name(directory).equals("src") || Files.exists(directory.resolve("pom.xml"));
        }
        return !NOT_SOURCES.contains(name(directory)) && !name(directory).startsWith(".");
    }

    private static List<Path> sources() {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(HOME, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    return isSource(directory) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isRegularFile() && !name(file).startsWith(".")) {
                        files.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }
}
