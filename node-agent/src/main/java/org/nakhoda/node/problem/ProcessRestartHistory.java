package org.nakhoda.node.problem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The recent starts of a program. The file is for who does not outlive these starts himself. */
final class ProcessRestartHistory {
    static final int FREQUENT = 5;
    static final Duration WITHIN = Duration.ofMinutes(20);

    private static final Logger LOG = LoggerFactory.getLogger(ProcessRestartHistory.class);

    private final Path file;
    private final NavigableSet<Instant> times = new TreeSet<>();

    ProcessRestartHistory(Path file) {
        this.file = file;
        try {
            Files.readAllLines(file).forEach(line -> times.add(Instant.parse(line)));
        } catch (IOException | DateTimeParseException e) {
            LOG.debug("Failed to read the restart history: {}", e.toString());
        }
    }

    /** One start may be told any number of times. */
    void at(Instant time) {
        if (times.add(time)) {
            times.headSet(time.minus(WITHIN)).clear();
            try {
                Files.write(file, times.stream().map(Instant::toString).toList());
            } catch (IOException e) {
                LOG.debug("Failed to record a restart: {}", e.toString());
            }
        }
    }

    /** The first of them is no restart. */
    boolean areFrequent(Instant now) {
        return times.tailSet(now.minus(WITHIN)).size() > FREQUENT;
    }
}
