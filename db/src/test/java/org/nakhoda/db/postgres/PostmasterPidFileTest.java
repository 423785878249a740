package org.nakhoda.db.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.nakhoda.db.Eventually;

class PostmasterPidFileTest {
    @Test
    void a_process_that_has_ended_does_not_run_though_its_parent_does_not_care() throws Exception {
        // given a parent that never waits for its child
        Process parent = new ProcessBuilder("sh", "-c", "sleep 0.1 & echo $!; exec sleep 60").start();
        try (var out = new BufferedReader(new InputStreamReader(parent.getInputStream(), StandardCharsets.UTF_8))) {
            ProcessHandle child =
                    ProcessHandle.of(Long.parseLong(out.readLine())).orElseThrow();

            // when the child ends
            Eventually.holds(() -> !PostmasterPidFile.runs(child));

            // then that is seen, though the process is still listed
            assertThat(child.isAlive()).isTrue();
            assertThat(PostmasterPidFile.runs(parent.toHandle())).isTrue();
        } finally {
            parent.destroyForcibly().waitFor();
        }
    }
}
