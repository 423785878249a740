package org.nakhoda.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small file system of its own for one folder, to be filled. Where it cannot be mounted, the test is skipped. */
public final class SmallDisk implements AutoCloseable {
    private final Path folder;

    private SmallDisk(Path folder) {
        this.folder = folder;
    }

    /** @param folder is made if need be; what it has is hidden */
    public static SmallDisk at(Path folder) throws Exception {
        return at(folder, 1);
    }

    public static SmallDisk at(Path folder, int megabytes) throws Exception {
        Files.createDirectories(folder);
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "none", folder.toString()) == 0,
                "only root may mount");
        return new SmallDisk(folder);
    }

    public void fill() throws Exception {
        assertThat(run("dd", "if=/dev/zero", "of=" + filling(), "bs=4k", "count=1024"))
                .as("dd ends with an error when nothing more has a place")
                .isNotZero();
    }

    /** Fills it until so many bytes are free. */
    public void fillBut(long bytes) throws Exception {
        assertThat(run(
                        "fallocate",
                        "-l",
                        Long.toString(folder.toFile().getUsableSpace() - bytes),
                        filling().toString()))
                .isZero();
    }

    public void relieve() throws IOException {
        Files.delete(filling());
    }

    private Path filling() {
        return folder.resolve("filling");
    }

    /** Whoever has files open there keeps them. */
    @Override
    public void close() throws Exception {
        run("umount", "-l", folder.toString());
    }

    private static int run(String... command) throws Exception {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
