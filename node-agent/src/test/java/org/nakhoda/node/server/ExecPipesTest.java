package org.nakhoda.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.process.HostCommand;

/** With real pipes, laid out as containerd does. */
class ExecPipesTest {
    @TempDir
    private Path state;

    @Test
    void inputIsKeptWhileTheOutputIsReadAndDroppedAfterwards() throws IOException {
        try (RandomAccessFile input = pipe("1/tar-stdin");
                RandomAccessFile output = pipe("1/tar-stdout");
                FileInputStream unread = new FileInputStream(input.getFD())) {
            input.write(new byte[4000]);
            ExecPipes pipes = ExecPipes.withInput(state, "web", "tar").orElseThrow();

            pipes.dropAbandonedInput();
            assertThat(unread.available()).isEqualTo(4000);

            output.close();
            pipes.dropAbandonedInput();
            assertThat(unread.available()).isZero();
        }
    }

    @Test
    void aCommandWithoutInputIsNotTakenForItsNeighbour() throws IOException {
        pipe("1/tar-stdin").close();
        pipe("2/probe-stdout").close();

        assertThat(ExecPipes.withInput(state, "web", "probe")).isEmpty();
        assertThat(ExecPipes.withInput(state, "removed", "tar")).isEmpty();
    }

    /** Open at both ends. */
    private RandomAccessFile pipe(String name) throws IOException {
        Path pipe = state.resolve("containers/web/io").resolve(name);
        Files.createDirectories(pipe.getParent());
        HostCommand.run("mkfifo", pipe.toString());
        return new RandomAccessFile(pipe.toFile(), "rw");
    }
}
