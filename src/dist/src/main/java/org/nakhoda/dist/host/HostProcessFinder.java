package org.nakhoda.dist.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.host.process.ProcessRef;

/** The machine's processes, found by their command lines. */
public final class HostProcessFinder {
    private HostProcessFinder() {}

    /** Processes of a program, one of whose arguments begins with this text. */
    public static List<ProcessRef> withArgument(String argument, String program) throws IOException {
        List<ProcessRef> found = new ArrayList<>();
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            for (Path process : processes
                    .filter(p -> p.getFileName().toString().chars().allMatch(Character::isDigit))
                    .toList()) {
                List<String> arguments = arguments(process);
                if (!arguments.isEmpty()
                        && arguments.get(0).contains(program)
                        && arguments.stream().anyMatch(a -> a.startsWith(argument))) {
                    ProcessRef.of(Long.parseLong(process.getFileName().toString()))
                            .ifPresent(found::add);
                }
            }
        }
        return found;
    }

    /** None once it has ended. */
    public static List<String> arguments(ProcessRef process) {
        return arguments(Path.of("/proc", Long.toString(process.pid())));
    }

    private static List<String> arguments(Path process) {
        try {
            return List.of(
                    new String(Files.readAllBytes(process.resolve("cmdline")), StandardCharsets.UTF_8).split("\0"));
        } catch (IOException e) {
            return List.of();
        }
    }
}
