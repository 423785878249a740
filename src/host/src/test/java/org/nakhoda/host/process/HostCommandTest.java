package org.nakhoda.host.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HostCommandTest {
    @Test
    void more_input_than_a_pipe_holds_comes_back() throws Exception {
        String much = "line\n".repeat(200_000);
        assertThat(HostCommand.runWithInput(much, "cat")).isEqualTo(much);
    }

    @Test
    void a_program_that_keeps_its_output_open_is_ended_at_the_limit() {
        assertThatThrownBy(() ->
                        HostCommand.run(Duration.ofSeconds(1), "", "sh", "-c", "echo begun; sleep 3600; echo never"))
                .hasMessageContaining("timed out after 1 s");
    }

    @Test
    void one_that_is_killed_by_somebody_else_is_no_time_out() throws Exception {
        assertThat(HostCommand.attempt("sh", "-c", "kill -9 $$").exitCode()).isEqualTo(137);
        assertThatThrownBy(() -> HostCommand.run("sh", "-c", "echo begun; kill -9 $$"))
                .hasMessageEndingWith("exit 137: begun");
    }
}
