package org.nakhoda.node.budget;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.host.process.HostCommand;

/** Runs a test's {@code main} in a process with the agent's default heap. */
public final class SmallHeap {
    private SmallHeap() {}

    /**
     * @param prefix the command that enters a network namespace, or none
     * @throws IOException if it fails or runs out of memory
     */
    public static String run(List<String> prefix, Class<?> main) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                main.getName()));
        return HostCommand.run(Duration.ofMinutes(10), "", command.toArray(String[]::new));
    }
}
