package org.nakhoda.dist.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.status.ReadinessWaiter.Observation;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

@Timeout(60)
class ReadinessWaiterTest {
    @TempDir
    Path directory;

    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private final ProgressReporter progress =
            new ProgressReporter(new PrintStream(shown, true, StandardCharsets.UTF_8), false);
    private DataDirectoryLayout layout;

    @BeforeEach
    void aSupervisorThatRuns() throws IOException {
        layout = new DataDirectoryLayout(directory);
        Files.createDirectories(layout.run());
        Files.createDirectories(layout.logs());
        new PidFile(layout.run(), PidFile.SUPERVISOR)
                .write(ProcessRef.of(ProcessHandle.current().pid()).orElseThrow());
    }

    @AfterEach
    void close() {
        progress.close();
    }

    @Test
    void whatTimeHealsIsWaitedFor() throws Exception {
        // given a master whose database recovers, and which looked broken for a moment
        Queue<Observation> sights = new ArrayDeque<>(List.of(
                Observation.waiting("the database recovers"),
                Observation.broken("no keys"),
                Observation.waiting(""),
                Observation.READY));

        new ReadinessWaiter(layout, progress, Duration.ofMinutes(1)).await("API server", "master", sights::remove);

        assertThat(sights).isEmpty();
        assertThat(shown.toString(StandardCharsets.UTF_8)).contains("API server: ready");
    }

    @Test
    void whatOnlyARepairHealsEndsTheWaitWithItsReasonAsTheLastLine() {
        assertThatThrownBy(() -> new ReadinessWaiter(layout, progress, Duration.ZERO)
                        .await("API server", "master", () -> Observation.broken("the key ca.key is empty")))
                .isInstanceOf(UserErrorException.class)
                .satisfies(failure -> assertThat(failure.getMessage().lines().toList())
                        .hasSize(2)
                        .last()
                        .isEqualTo("the key ca.key is empty"));
    }

    @Test
    void aProcessThatEndsTwiceAtItsStartLeavesNoHope() throws Exception {
        ReadinessWaiter waiting = new ReadinessWaiter(layout, progress, Duration.ofMinutes(1));
        Files.writeString(layout.log("master"), "Unrecognized VM option 'UseLuck'\n");
        String end = Instant.now().plusSeconds(1).toEpochMilli() + " 40 1\n";

        Files.writeString(layout.run().resolve("master.ends"), end);
        waiting.requireHope();
        Files.writeString(layout.run().resolve("master.ends"), end + end);

        assertThatThrownBy(() -> waiting.await("API server", "master", () -> Observation.waiting("")))
                .isInstanceOf(UserErrorException.class)
                .hasMessageEndingWith("\nUnrecognized VM option 'UseLuck'");
    }

    @Test
    void whoBeginsToWaitAfterARepairForgetsWhatWasBefore() throws Exception {
        String end = Instant.now().minusSeconds(5).toEpochMilli() + " 40 1\n";
        Files.writeString(layout.run().resolve("master.ends"), end.repeat(3));

        new ReadinessWaiter(layout, progress, Duration.ofMinutes(1)).requireHope();
    }

    @Test
    void withoutASupervisorNothingWillCome() throws Exception {
        new PidFile(layout.run(), PidFile.SUPERVISOR).delete();
        Files.writeString(layout.log(PidFile.SUPERVISOR), "the disk is full\n");

        assertThatThrownBy(() -> new ReadinessWaiter(layout, progress, Duration.ofMinutes(1)).requireHope())
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("the supervisor exited")
                .hasMessageEndingWith("\nthe disk is full");
    }
}
