package org.nakhoda.node.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a host program to its end. */
public final class Command {
    private static final long LONGEST_SECONDS = 30;

    private Command() {}

    /**
     * @return what the program printed
     * @throws IOException if it cannot be started, takes longer than 30 s or fails; the message holds what it printed
     */
    public static String run(String... command) throws IOException {
        return runWithInput("", command);
    }

    public static String runWithInput(String input, String... command) throws IOException {
        return run(Duration.ofSeconds(LONGEST_SECONDS), input, command);
    }

    /** The limit also counts while the program does not read, or does not close its output. */
    static String run(Duration limit, String input, String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        CompletableFuture<Void> watched = ended.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.toHandle().destroyForcibly();
                    return null;
                });
        String name = String.join(" ", command);
        try {
            try (var stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // It ended without reading all: its exit status says why.
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int exit = process.waitFor();
            if (!ended.complete(null)) {
                watched.join();
                throw new IOException(name + ": no end after " + limit.toSeconds() + " s");
            }
            if (exit != 0) {
                throw new IOException(name + ": exit " + exit + ": " + output.strip());
            }
            return output;
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException(name + ": interrupted", e);
        }
    }
}
