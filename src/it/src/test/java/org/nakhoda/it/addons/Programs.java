package org.nakhoda.it.addons;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;

/** The programs of add-ons: from the PATH, or built from a Go module. */
final class Programs {
    private static final Path BUILT = Path.of(System.getenv()
            .getOrDefault(
                    "ADDON_PROGRAMS",
                    TestCluster.HOME
                            .resolve("src/it/target/tools/addon-programs")
                            .toString()));

    /** @param sources the module's directory, which has its manifests */
    record GoProgram(Path file, Path sources) {}

    private Programs() {}

    static Path onPath(String name) {
        return HostCommand.find(name).orElseThrow(() -> new IllegalStateException(name + " is not on the PATH"));
    }

    /** @param module with its version */
    static GoProgram build(String module, String mainPackage, String name) {
        Path file = BUILT.resolve(name);
        return new GoProgram(file, Path.of(run(List.of("src/it/addons/build", module, mainPackage, file.toString()))));
    }

    /** The directory of a module that is not built. */
    static Path sources(String module) {
        run(List.of("go", "-C", "/", "mod", "download", module));
        return Path.of(run(List.of("go", "-C", "/", "list", "-m", "-f", "{{.Dir}}", module)));
    }

    private static String run(List<String> command) {
        return new Shell(List.of("env"), Map.of(), TestCluster.HOME)
                .run(Duration.ofHours(1), "", command)
                .orFail()
                .strip();
    }
}
