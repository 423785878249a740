package org.nakhoda.dist.supervise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.nakhoda.api.text.ControlCharacterSanitizer;
import org.nakhoda.dist.process.ProcessSpec;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one process running, on a thread of its own.
 *
 * <pre>
 *  [adopt] --alive--> RUNNING --ends--> WAITING (back-off) --> RUNNING ...
 *     \--none--> RUNNING
 * </pre>
 *
 * <p>A process that a former supervisor started is taken over if its pid file says so; the kernel gives no exit code for
 * it, only its end.
 */
final class SupervisedProcess implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SupervisedProcess.class);
    private static final Duration POLL = Duration.ofMillis(200);

    /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    private final ProcessSpec spec;
    private final PidFile pidFile;
    private final ExitHistory ends;
    private final ProcessRestartBackoff backoff;

    /** @param directory for what is noted about the process */
    SupervisedProcess(ProcessSpec spec, Path directory, ProcessRestartBackoff backoff) {
        this.spec = spec;
        this.pidFile = new PidFile(directory, spec.name());
        this.ends = new ExitHistory(directory, spec.name());
        this.backoff = backoff;
    }

    @Override
    public void run() {
        int attempts = 0;
        try {
            while (true) {
                long started = System.nanoTime();
                attend();
                Duration ran = Duration.ofNanos(System.nanoTime() - started);
                Duration delay = backoff.delay(attempts);
                attempts = backoff.attemptsAfter(attempts, ran);
                LOG.warn(
                        "Process {} exited after {} s, restarting in {} ms",
                        spec.name(),
                        ran.toSeconds(),
                        delay.toMillis());
                Thread.sleep(delay.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when the process has ended, whoever started it. */
    private void attend() throws InterruptedException {
        Optional<ProcessRef> present = pidFile.running();
        if (present.isPresent() && spec.ifRunning() == ProcessSpec.IfRunning.ADOPT) {
            LOG.info(
                    "Adopting {}, which is already running as process {}",
                    spec.name(),
                    present.get().pid());
            while (present.get().alive()) {
                Thread.sleep(POLL.toMillis());
            }
            return;
        }
        Instant begin = Instant.now();
        try {
            spec.beforeStart().run();
            Process process = start();
            ProcessRef reference = ProcessRef.of(process.pid()).orElse(new ProcessRef(process.pid(), 0));
            pidFile.write(reference);
            LOG.info("Started {} as process {}", spec.name(), process.pid());
            int exitCode = process.waitFor();
            LOG.warn(
                    "Process {} (pid {}) exited with code {}; see {}",
                    spec.name(),
                    process.pid(),
                    exitCode,
                    spec.log());
            Instant end = Instant.now();
            note(new ExitHistory.Exit(end, Duration.between(begin, end), exitCode));
            if (exitCode == OUT_OF_MEMORY) {
                spec.beforeStart().heapExhausted();
            }
        } catch (IOException e) {
            LOG.error("Failed to start {}: {}", spec.name(), e.getMessage(), e);
            sayInLog("failed to start " + spec.name() + ": " + e.getMessage());
            note(ExitHistory.neverStarted(Instant.now()));
        }
    }

    /** Where one looks for what a process has to say about its end. */
    private void sayInLog(String line) {
        try {
            Files.writeString(
                    spec.log(),
                    ControlCharacterSanitizer.line(line) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.warn("Failed to write {}: {}", spec.log(), e.getMessage());
        }
    }

    private void note(ExitHistory.Exit end) {
        try {
            ends.add(end);
        } catch (IOException e) {
            LOG.warn("Failed to record the exit of {}: {}", spec.name(), e.getMessage());
        }
    }

    private Process start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(spec.command())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(spec.log().toFile()));
        return builder.start();
    }
}
