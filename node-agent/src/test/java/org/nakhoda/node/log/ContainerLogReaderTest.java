package org.nakhoda.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerLogReaderTest {
    @TempDir
    private Path directory;

    private static String tail(Path log, int lines, int bytes) throws IOException {
        return new String(ContainerLogReader.tail(log, lines, bytes), StandardCharsets.UTF_8);
    }

    @Test
    void theTailIsLimitedByLinesAndByBytes() throws IOException {
        Path log = Files.writeString(
                directory.resolve("0.log"), "t stdout F one\nt stdout P tw\nt stdout F o\nt stderr F three\n");

        assertThat(tail(log, 80, 2048)).isEqualTo("one\ntwo\nthree\n");
        assertThat(tail(log, 2, 2048)).isEqualTo("two\nthree\n");
        assertThat(tail(log, 80, 4)).isEqualTo("ree\n");
    }

    @Test
    void onlyTheEndOfAnEndlessLineIsRead() throws IOException {
        Path log = directory.resolve("0.log");
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.writeBytes("t stdout P ");
            file.seek(3L << 30);
            file.writeBytes("\nt stdout P the \nt stdout F end\n");
        }

        assertThat(tail(log, 80, 2048)).isEqualTo("the end\n");
    }

    @Test
    void aLineThatTheRuntimeDidNotSplitIsTruncated() throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("0.log").toFile(), "rw")) {
            file.seek(2L * GrowingFileLineReader.MAX_LINE);
            file.writeBytes("\nnext\n");
            file.seek(0);
            GrowingFileLineReader reader = new GrowingFileLineReader(file);

            assertThat(reader.next().length).isEqualTo(GrowingFileLineReader.MAX_LINE);
            assertThat(reader.next()).asString().isEqualTo("next");
        }
    }
}
