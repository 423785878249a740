package org.nakhoda.host.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.nakhoda.config.datadir.PrivateFiles;

/**
 * {@code DATA/run/NAME.pid}: which process is a component's, across the death of whoever started it. The first line is the
 * pid alone, for systemd reads no more.
 */
public final class PidFile {
    /** The launcher's, which starts all others. */
    public static final String SUPERVISOR = "supervisor";

    /** An application server of the user's own, while the master is deployed there. */
    public static final String SERVER = "server";

    private final Path file;

    public PidFile(Path directory, String component) {
        this.file = directory.resolve(component + ".pid");
    }

    public void write(ProcessRef process) throws IOException {
        PrivateFiles.write(file, process.pid() + "\n" + process.startTicks() + "\n");
    }

    /** The process that was written, if it still runs. */
    public Optional<ProcessRef> running() {
        return read().filter(ProcessRef::alive);
    }

    public Optional<ProcessRef> read() {
        try {
            String[] parts = Files.readString(file).strip().split("\\s+");
            return Optional.of(new ProcessRef(Long.parseLong(parts[0]), Long.parseLong(parts[1])));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Whether there is certainly no such file, as opposed to one that cannot be read at the moment. */
    public boolean isAbsent() {
        return Files.notExists(file);
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
