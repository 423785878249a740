package org.nakhoda.dist.supervise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.config.datadir.PrivateFiles;

/** {@code DATA/run/NAME.ends}: a component's recent exits, a line each, for the command that waits for it. */
public final class ExitHistory {
    private static final int MOST = 10;
    private static final int NEVER_STARTED = -1;

    /** From here on the code is the signal that ended a process, more this. */
    private static final int SIGNALS = 128;

    private static final List<Integer> FROM_OUTSIDE = List.of(SIGNALS + 9, SIGNALS + 15);

    private final Path file;

    public ExitHistory(Path directory, String component) {
        this.file = directory.resolve(component + ".ends");
    }

    /** @param exitCode -1 if it could not even be started */
    record Exit(Instant at, Duration ran, int exitCode) {
        /** Whether it gave up by itself and soon, and not because somebody has killed it. */
        boolean failure() {
            return ran.compareTo(ProcessRestartBackoff.DEFAULT.goodRun()) < 0 && !FROM_OUTSIDE.contains(exitCode);
        }
    }

    void add(Exit end) throws IOException {
        List<Exit> all = new ArrayList<>(read());
        all.add(end);
        StringBuilder text = new StringBuilder();
        all.subList(Math.max(0, all.size() - MOST), all.size())
                .forEach(each -> text.append(each.at().toEpochMilli())
                        .append(' ')
                        .append(each.ran().toMillis())
                        .append(' ')
                        .append(each.exitCode())
                        .append('\n'));
        PrivateFiles.write(file, text.toString());
    }

    private List<Exit> read() throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        List<Exit> all = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            String[] fields = line.split(" ");
            all.add(new Exit(
                    Instant.ofEpochMilli(Long.parseLong(fields[0])),
                    Duration.ofMillis(Long.parseLong(fields[1])),
                    Integer.parseInt(fields[2])));
        }
        return all;
    }

    /** How often it has failed at its start, in a row up to now and after a time. */
    public int failuresSince(Instant time) throws IOException {
        int count = 0;
        for (Exit end : read()) {
            count = end.failure() && end.at().isAfter(time) ? count + 1 : 0;
        }
        return count;
    }

    static Exit neverStarted(Instant at) {
        return new Exit(at, Duration.ZERO, NEVER_STARTED);
    }
}
