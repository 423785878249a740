package org.nakhoda.node.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.host.process.HostCommand;

/**
 * The named pipes between containerd and a command that it runs in a container; it removes them when it is done with the
 * command. They are handled by {@code dd}, for Java cannot open a pipe without waiting for its other end.
 */
record ExecPipes(Path folder, String execId) {

    /**
     * @param state the {@code stateDir} of containerd's CRI plugin
     * @return empty if the command has no input, or containerd is done with it
     */
    static Optional<ExecPipes> withInput(Path state, String containerId, String execId) throws IOException {
        try (Stream<Path> directories =
                Files.list(state.resolve("containers").resolve(containerId).resolve("io"))) {
            return directories
                    .map(folder -> new ExecPipes(folder, execId))
                    .filter(ExecPipes::exist)
                    .findAny();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    boolean exist() {
        return Files.exists(pipe("stdin"));
    }

    /**
     * Empties the input's pipe if an output has ended, which is when containerd stops passing on input. Before that, a child that
     * outlives the command may still want it.
     */
    void dropAbandonedInput() {
        if (hasEnded(pipe("stdout")) || hasEnded(pipe("stderr"))) {
            // fails when the pipe is empty
            succeeds("dd", "if=" + pipe("stdin"), "iflag=nonblock", "of=/dev/null", "bs=64K");
        }
    }

    /** A pipe that nobody reads refuses a writer that won't wait. */
    private static boolean hasEnded(Path output) {
        return Files.exists(output)
                && !succeeds("dd", "if=/dev/null", "of=" + output, "oflag=nonblock", "conv=nocreat,notrunc");
    }

    private static boolean succeeds(String... command) {
        try {
            HostCommand.run(command);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private Path pipe(String stream) {
        return folder.resolve(execId + "-" + stream);
    }
}
