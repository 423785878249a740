package org.nakhoda.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;

/** The console's TypeScript and CSS are held to their checkers, which come from npm. */
class ConsoleSourcesIT {
    private static final Path SOURCES = TestCluster.HOME.resolve("apiserver-war/src/main/web");

    @Test
    void type_checker_linter_and_formatter_find_nothing() {
        Shell shell = new Shell(List.of(), Map.of(), SOURCES);
        shell.run(Duration.ofMinutes(10), "", List.of("npm", "ci", "--prefer-offline"))
                .orFail();

        shell.run("npm", "run", "check").orFail();
    }

    @Test
    void the_types_are_those_of_the_libraries_that_are_bundled() throws IOException {
        String checked = Files.readString(SOURCES.resolve("package.json"));
        Matcher bundled = Pattern.compile(
                        "<groupId>org\\.(?:mvnpm|webjars\\.npm)(?:\\.at\\.(\\w+))?</groupId><artifactId>([\\w-]+)</artifactId><version>([^<]+)")
                .matcher(Files.readString(TestCluster.HOME.resolve("apiserver-war/pom.xml")));
        List<String> both = new ArrayList<>();
        while (bundled.find()) {
            String name =
                    "\"" + (bundled.group(1) == null ? "" : "@" + bundled.group(1) + "/") + bundled.group(2) + "\": ";
            if (checked.contains(name)) {
                both.add(name + "\"" + bundled.group(3) + "\"");
            }
        }

        assertThat(both).isNotEmpty().allSatisfy(entry -> assertThat(checked).contains(entry));
    }
}
