package org.nakhoda.dist.doctor;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.process.JavaRuntime;

/** Asks an external database whether it can hold a cluster, by the store's own program: the launcher knows no SQL. */
public final class DatabasePreflightRunner {
    private static final String MAIN_CLASS = "org.nakhoda.db.DatabasePreflight";
    private static final String HEAP = "64m";

    private DatabasePreflightRunner() {}

    /** What is wrong, if anything that time does not heal. */
    public static Optional<String> fault(Settings.Database database, DistributionLayout distribution)
            throws IOException, InterruptedException {
        distribution.unpack();
        List<String> command = new ArrayList<>(List.of(JavaRuntime.command()));
        command.addAll(JavaRuntime.small(HEAP));
        command.addAll(List.of("-cp", distribution.applicationClassPath(), MAIN_CLASS));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream in = process.getOutputStream()) {
            // the arguments of a process are for everybody to read
            in.write(String.join("\n", database.url(), database.user(), database.password(), "")
                    .getBytes(StandardCharsets.UTF_8));
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            return Optional.of("failed to check the database at database-url: " + MAIN_CLASS + " exited with code "
                    + process.exitValue());
        }
        return Optional.of(said).filter(fault -> !fault.isEmpty());
    }
}
