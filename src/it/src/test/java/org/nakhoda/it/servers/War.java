package org.nakhoda.it.servers;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.nakhoda.it.cluster.Shell;

/** The WAR as users get it. */
public final class War {
    private static final Path HOME = Path.of(System.getProperty("nakhoda.home"));

    private War() {}

    public static Path in(Path folder) {
        new Shell(List.of(), Map.of("NAKHODA_NO_BUILD", "1"), HOME)
                .run(
                        Duration.ofMinutes(10),
                        "",
                        List.of(HOME.resolve("nakhoda").toString(), "package", "--war", "--to", folder.toString()))
                .orFail();
        return folder.resolve("nakhoda.war");
    }
}
