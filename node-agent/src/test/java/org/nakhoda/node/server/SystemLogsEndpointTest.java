package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.node.log.LogStream;

class SystemLogsEndpointTest {
    private SystemLogsEndpoint logs;

    @BeforeEach
    void aMachineWithLogs(@TempDir Path folder) throws IOException {
        logs = new SystemLogsEndpoint(
                true, Files.createDirectory(folder.resolve("own")), Files.createDirectory(folder.resolve("log")));
        Files.writeString(logs.own().resolve("node.log"), """
                2026-01-01T10:00:00.000Z INFO one
                2026-01-01T11:00:00.000Z WARN two
                  at three
                2026-01-01T14:00:00+0200 INFO four
                """);
        Files.writeString(Files.createDirectory(logs.system().resolve("baker")).resolve("baker.log"), "bread\ncake");
        Files.createSymbolicLink(logs.system().resolve("link"), Files.writeString(folder.resolve("secret"), "x"));
    }

    private String get(String uri) throws HttpErrorException, IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        logs.answer(ParsedAgentPath.parse(uri), new LogStream.Sink() {
            @Override
            public void accept(byte[] bytes) {
                out.writeBytes(bytes);
            }

            @Override
            public void flush() {}
        });
        return out.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "query=kubelet, one two three four",
        "query=node&tailLines=2, three four",
        "query=kubelet&pattern=IN.O&tailLines=1, four",
        "query=kubelet&sinceTime=2026-01-01T10:30:00Z&untilTime=2026-01-01T11:30:00Z, two three",
        "query=kubelet&sinceTime=2026-01-01T11:30:00Z&untilTime=2026-01-01T12:00:00Z, four",
        "query=baker, bread cake",
        "query=/baker/baker.log&pattern=^c, cake"
    })
    void a_query_chooses_lines(String query, String lastWords) throws Exception {
        assertThat(get("/logs/?" + query).lines().map(line -> line.replaceFirst(".* ", "")))
                .containsExactly(lastWords.split(" "));
    }

    @Test
    void folders_are_listed_and_files_given_as_they_are() throws Exception {
        assertThat(get("/logs/")).isEqualTo("baker/\nlink\n");
        assertThat(get("/logs/baker/baker.log")).isEqualTo("bread\ncake");
    }

    @ParameterizedTest
    @CsvSource({
        "../secret, not found in",
        "link, not found in",
        "?query=link, not found in",
        "?query=../secret, not found in",
        "?query=--follow, must be a service name",
        "?query=node&pattern=(, pattern is not a valid",
        "?query=node&sinceTime=today, sinceTime is not a timestamp",
        "?query=node&tailLines=-1, tailLines must",
        "?query=node&query=baker, more than once"
    })
    void nothing_else_is_to_be_had(String rest, String message) {
        assertThatThrownBy(() -> get("/logs/" + rest))
                .isInstanceOf(HttpErrorException.class)
                .hasMessageContaining(message);
    }

    @Test
    void a_node_shows_them_only_if_it_was_told_to() {
        logs = new SystemLogsEndpoint(false, logs.own(), logs.system());

        assertThatThrownBy(() -> get("/logs/")).hasMessageContaining("--system-logs true");
    }

    @Test
    void a_very_long_line_is_truncated() throws Exception {
        Files.writeString(logs.own().resolve("long.log"), "x".repeat(2 << 20) + "\nend\n");

        assertThat(get("/logs/?query=long").lines().map(String::length)).containsExactly(1 << 20, 3);
    }
}
