package org.nakhoda.dist.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.dist.process.ProcessSpec;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

/** With real processes. */
@Timeout(60)
class SupervisedProcessTest {
    private static final ProcessRestartBackoff QUICK =
            new ProcessRestartBackoff(Duration.ofMillis(10), Duration.ofMillis(50), Duration.ofMinutes(1));

    @TempDir
    Path directory;

    private final List<Thread> supervising = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (Thread thread : supervising) {
            thread.interrupt();
            thread.join();
        }
        for (String name : List.of("sleeper", "writer")) {
            Optional<ProcessRef> left = new PidFile(directory, name).running();
            if (left.isPresent()) {
                left.get().stop(Duration.ofSeconds(5));
            }
        }
    }

    @Test
    void aKilledProcessIsStartedAgain() throws Exception {
        supervise("sleeper", "sleep", "1000");
        ProcessRef first = awaitRunning("sleeper", process -> true);

        first.kill();

        ProcessRef second = awaitRunning("sleeper", process -> !process.equals(first));
        assertThat(second.alive()).isTrue();
        assertThat(first.alive()).isFalse();
    }

    @Test
    void whoWaitsCanTellAProcessThatGivesUpFromOneThatWasKilled() throws Exception {
        Instant begin = Instant.now().minusMillis(1);
        ExitHistory ends = new ExitHistory(directory, "sleeper");
        supervise("sleeper", "sleep", "1000");
        ProcessRef first = awaitRunning("sleeper", process -> true);
        first.kill();
        awaitRunning("sleeper", process -> !process.equals(first));
        assertThat(ends.failuresSince(begin)).isZero();

        ExitHistory quitters = new ExitHistory(directory, "quitter");
        supervise("quitter", "false");
        while (quitters.failuresSince(begin) < 2) {
            Thread.sleep(5);
        }
        assertThat(quitters.failuresSince(Instant.now().plusSeconds(60))).isZero();
    }

    @Test
    void whatCannotBeStartedSaysSoInItsOwnLog() throws Exception {
        supervise("quitter", directory.resolve("no-such-program").toString());

        awaitFile(directory.resolve("quitter.ends"));
        assertThat(directory.resolve("quitter.log")).content().contains("failed to start quitter", "no-such-program");
    }

    @Test
    void everyStartIsPreparedAlsoThatAfterAFault() throws Exception {
        AtomicInteger prepared = new AtomicInteger();
        supervise("sleeper", prepared::incrementAndGet, "sleep", "1000");
        ProcessRef first = awaitRunning("sleeper", process -> true);
        assertThat(prepared).hasValue(1);

        first.kill();

        awaitRunning("sleeper", process -> !process.equals(first));
        assertThat(prepared).hasValue(2);
    }

    @Test
    void aProcessThatOutlivedItsSupervisorIsTakenOverAndNotDoubled() throws Exception {
        Process orphan = new ProcessBuilder("sleep", "1000").start();
        ProcessRef reference = ProcessRef.of(orphan.pid()).orElseThrow();
        new PidFile(directory, "sleeper").write(reference);

        AtomicInteger starts = new AtomicInteger();
        supervise(
                "sleeper",
                starts::incrementAndGet,
                "touch",
                directory.resolve("started").toString());
        // The thread first sleeps either while it watches the orphan, or after it has started a process of its own.
        while (supervising.get(0).getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        assertThat(starts).hasValue(0);
        orphan.destroyForcibly();

        awaitFile(directory.resolve("started"));
    }

    @Test
    void aProcessThatHandsOverByItselfGetsASuccessorBesideIt() throws Exception {
        Process predecessor = new ProcessBuilder("sleep", "1000").start();
        try {
            new PidFile(directory, "sleeper")
                    .write(ProcessRef.of(predecessor.pid()).orElseThrow());

            supervise(new ProcessSpec(
                    "sleeper",
                    List.of("sleep", "1000"),
                    directory.resolve("sleeper.log"),
                    ProcessSpec.BeforeStart.NOTHING,
                    ProcessSpec.IfRunning.START_SUCCESSOR));

            awaitRunning("sleeper", process -> process.pid() != predecessor.pid());
            assertThat(predecessor.isAlive()).isTrue();
        } finally {
            predecessor.destroyForcibly();
        }
    }

    @Test
    void whatAProcessPrintsGoesToItsLog() throws Exception {
        supervise("writer", "sh", "-c", "echo out; echo err >&2; exec sleep 1000");
        Path log = directory.resolve("writer.log");
        while (!Files.exists(log) || Files.readAllLines(log).size() < 2) {
            Thread.sleep(5);
        }
        assertThat(Files.readAllLines(log)).containsExactlyInAnyOrder("out", "err");
    }

    @Test
    void aPidThatMeansAnotherProcessNowIsNotTakenOver() throws Exception {
        ProcessRef self = ProcessRef.of(ProcessHandle.current().pid()).orElseThrow();
        new PidFile(directory, "sleeper").write(new ProcessRef(self.pid(), self.startTicks() - 1));

        supervise("sleeper", "sleep", "1000");

        assertThat(awaitRunning("sleeper", process -> true).pid()).isNotEqualTo(self.pid());
    }

    private void supervise(String name, String... command) {
        supervise(name, ProcessSpec.BeforeStart.NOTHING, command);
    }

    private void supervise(String name, ProcessSpec.BeforeStart beforeStart, String... command) {
        supervise(new ProcessSpec(name, List.of(command), directory.resolve(name + ".log"), beforeStart));
    }

    private void supervise(ProcessSpec spec) {
        Thread thread = new Thread(new SupervisedProcess(spec, directory, QUICK), spec.name());
        supervising.add(thread);
        thread.start();
    }

    private ProcessRef awaitRunning(String name, Predicate<ProcessRef> wanted) throws InterruptedException {
        while (true) {
            Optional<ProcessRef> running =
                    new PidFile(directory, name).running().filter(wanted);
            if (running.isPresent()) {
                return running.get();
            }
            Thread.sleep(5);
        }
    }

    private static void awaitFile(Path file) throws InterruptedException {
        while (!Files.exists(file)) {
            Thread.sleep(5);
        }
    }
}
