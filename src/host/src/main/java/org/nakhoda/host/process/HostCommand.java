package org.nakhoda.host.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a program of the host to its end. To {@code run} a failure is an exception, to {@code attempt} a result. The limit of time also
 * counts while the program does not read, or does not close its output; at the limit it is killed with its children.
 */
public final class HostCommand {
    /** A thread that waits on a pipe cannot be interrupted, so it is not the caller's. */
    private static final ExecutorService PIPES = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "command");
        thread.setDaemon(true);
        return thread;
    });

    private HostCommand() {}

    /** @param output what it printed, errors included */
    public record Result(int exitCode, String output) {
        public boolean ok() {
            return exitCode == 0;
        }

        public List<String> lines() {
            return output.lines().toList();
        }
    }

    /**
     * @return what the program printed
     * @throws IOException if it cannot be started, takes longer than 30 s or fails; the message holds what it printed
     */
    public static String run(String... command) throws IOException {
        return runWithInput("", command);
    }

    public static String runWithInput(String input, String... command) throws IOException {
        return run(Duration.ofSeconds(30), input, command);
    }

    public static String run(Duration limit, String input, String... command) throws IOException {
        String name = String.join(" ", command);
        try {
            Result result = attempt(limit, input, new ProcessBuilder(command).redirectErrorStream(true));
            if (!result.ok()) {
                throw new IOException(name + ": exit " + result.exitCode + ": " + result.output.strip());
            }
            return result.output;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(name + ": interrupted", e);
        }
    }

    public static Result attempt(String... command) throws IOException, InterruptedException {
        return attempt(Duration.ofMinutes(1), List.of(command));
    }

    /** @throws IOException if it cannot be started or is not done in time */
    public static Result attempt(Duration limit, List<String> command) throws IOException, InterruptedException {
        return attempt(limit, "", new ProcessBuilder(command).redirectErrorStream(true));
    }

    /** @param program its errors must be redirected */
    public static Result attempt(Duration limit, String input, ProcessBuilder program)
            throws IOException, InterruptedException {
        Process process = program.start();
        if (input.isEmpty()) {
            write(process, input);
        } else {
            PIPES.execute(() -> write(process, input));
        }
        Future<Result> result = PIPES.submit(() -> {
            try (InputStream out = process.getInputStream()) {
                String output = new String(out.readAllBytes(), StandardCharsets.UTF_8);
                return new Result(process.waitFor(), output);
            }
        });
        String name = String.join(" ", program.command());
        try {
            return result.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException(name + ": timed out after " + limit.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(name + ": " + e.getCause(), e);
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.toHandle().destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static void write(Process process, String input) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // It ended without reading all: its exit status says why.
        }
    }

    /** Where the search path has it. */
    public static Optional<Path> find(String name) {
        String path = System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/usr/bin:/sbin:/bin";
        return Arrays.stream(path.split(":"))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
