package org.nakhoda.dist.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTailTest {
    @TempDir
    Path directory;

    @Test
    void ofAnExceptionItsFirstCauseIsTheReason() throws IOException {
        assertThat(reason("""
            2026-12-01T10:00:00.000Z INFO    org.nakhoda.node.Agent: starting
            Exception in thread "main" java.lang.IllegalStateException: the server did not start
            \tat org.nakhoda.node.Agent.run(Agent.java:40)
            Caused by: java.net.BindException: Address already in use
            \tat java.base/sun.nio.ch.Net.bind0(Native Method)
            \t... 12 more
            """)).isEqualTo("Address already in use");
    }

    @Test
    void whyJavaDoesNotStartStandsBeforeWhatItAlwaysSays() throws IOException {
        assertThat(reason("""
            Unrecognized VM option 'UseLuck'
            Error: Could not create the Java Virtual Machine.
            Error: A fatal exception has occurred. Program will exit.
            """)).isEqualTo("Unrecognized VM option 'UseLuck'");
    }

    @Test
    void ofALoggedLineOnlyTheWordsCount() throws IOException {
        assertThat(reason("2026-12-01T10:00:00.000Z SEVERE  org.nakhoda.dist.supervise.Supervisor: no such: thing\n"))
                .isEqualTo("no such: thing");
        assertThat(reason("time=\"2026-12-01T10:00:00Z\" level=fatal msg=\"no plugin \\\"cri\\\"\" error=none\n"))
                .isEqualTo("no plugin \\\"cri\\\"");
    }

    private String reason(String log) throws IOException {
        return LogTail.reason(Files.writeString(directory.resolve("log"), log));
    }
}
