package org.nakhoda.it.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Other projects' programs that tests run, built from the {@code tool} lines of a {@code go.mod} below {@code src/it}. */
public final class GoTools {
    private static final Duration WITH_AN_EMPTY_CACHE = Duration.ofMinutes(40);

    private GoTools() {}

    /** @return the folder with the programs, which need no libraries and so run in any image */
    public static synchronized Path of(String module) {
        Path tests = TestCluster.HOME.resolve("src/it");
        Path programs = tests.resolve("target/tools").resolve(module);
        Shell shell = new Shell(List.of(), Map.of("CGO_ENABLED", "0"), tests.resolve(module));
        shell.run(
                        WITH_AN_EMPTY_CACHE,
                        "",
                        List.of("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", programs + "/", "tool"))
                .orFail();
        // the module's own packages, if it has any
        if (!shell.run("go", "list", "-buildvcs=false", "./...").out().isBlank()) {
            shell.run(WITH_AN_EMPTY_CACHE, "", List.of("go", "vet", "-buildvcs=false", "./..."))
                    .orFail();
        }
        return programs;
    }
}
