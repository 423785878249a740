package org.nakhoda.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.it.cluster.TestCluster;

/** What holds for every page: axe finds nothing, it is no wider than the screen, nothing was thrown. */
final class PageChecks {
    private static final Path PICTURES = TestCluster.HOME.resolve("src/it/target/console");

    static final boolean THOROUGH = Boolean.getBoolean("thorough");

    private static final String FINDINGS = """
            return axe.run({resultTypes: ['violations']}).then(({violations}) => [
              ...violations.flatMap(rule => rule.nodes.slice(0, 3).map(node => `${rule.id}: ${node.html} ${node.failureSummary}`)),
              ...(document.documentElement.scrollWidth > innerWidth ? ['it is wider than the screen'] : [])])
            """;

    private PageChecks() {}

    /** Looks at the page on a wide screen by day. The long round also does on a narrow one by night, and keeps a picture of each. */
    static void of(Browser browser, String name) {
        eventually(() -> assertThat(browser.count("[aria-busy]")).isZero());
        try {
            if (browser.script("return window.axe?.version") == null) {
                browser.script(axe());
            }
            List<Object> findings = look(browser, name);
            if (THOROUGH) {
                browser.screen(390, 844, "dark");
                findings.addAll(look(browser, name + "-narrow"));
                browser.screen(1440, 900, "light");
            }
            assertThat(findings).as("the page %s", name).isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(browser.complaints()).isEmpty();
    }

    private static List<Object> look(Browser browser, String name) throws IOException {
        if (THOROUGH) {
            // what follows the screen's size does so in the next frame
            browser.script("return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
            keep(browser, name);
        }
        return new ArrayList<>((List<?>) browser.script(FINDINGS));
    }

    static void keep(Browser browser, String name) throws IOException {
        Files.write(Files.createDirectories(PICTURES).resolve(name + ".png"), browser.picture());
    }

    private static String axe() throws IOException {
        try (InputStream in = PageChecks.class.getResourceAsStream("/axe.min.js")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
