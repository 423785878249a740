package org.nakhoda.node.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.nakhoda.api.net.IpAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases pod addresses that the plugin host-local has reserved for sandboxes which the runtime does not know. A power loss or a reset
 * of the runtime's state leaves such reservations, and nothing else removes them. Runs every {@link #INTERVAL}, on one thread at a time.
 */
public final class LeakedPodAddressCleaner implements Runnable {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    /** A sandbox has its address before the runtime lists it, and its start may take minutes. Counted, because the clock may jump. */
    static final int CHECKS_BEFORE_RELEASE = 6;

    private static final Logger LOG = LoggerFactory.getLogger(LeakedPodAddressCleaner.class);

    private record Reservation(Path file, String sandbox) {}

    private final Path directory;
    private final Supplier<Set<String>> sandboxes;
    private Map<Reservation, Integer> unknownFor = Map.of();

    /** @param sandboxes the IDs of all of the runtime's sandboxes, also of stopped ones */
    public LeakedPodAddressCleaner(Path dataDir, Supplier<Set<String>> sandboxes) {
        this.directory = dataDir.resolve("cni/addresses/nakhoda");
        this.sandboxes = sandboxes;
    }

    @Override
    public void run() {
        try {
            if (Files.isDirectory(directory)) {
                check(sandboxes.get());
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "Failed to check for leaked pod addresses, retrying in {} s: {}",
                    INTERVAL.toSeconds(),
                    e.getMessage());
        }
    }

    private void check(Set<String> known) throws IOException {
        Map<Reservation, Integer> counts = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                directory,
                file -> IpAddress.tryParse(file.getFileName().toString()).isPresent())) {
            for (Path file : files) {
                Reservation reservation = new Reservation(file, sandboxOf(file));
                if (known.contains(reservation.sandbox())) {
                    continue;
                }
                int count = unknownFor.getOrDefault(reservation, 0) + 1;
                if (count < CHECKS_BEFORE_RELEASE) {
                    counts.put(reservation, count);
                } else if (Files.deleteIfExists(file)) {
                    LOG.info("Released the pod address {}, whose sandbox no longer exists", file.getFileName());
                }
            }
        }
        unknownFor = counts;
    }

    /** The file's first line. It is empty if a power loss came before the content reached the disk. */
    private static String sandboxOf(Path file) throws IOException {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1)
                    .lines()
                    .findFirst()
                    .orElse("");
        } catch (NoSuchFileException released) {
            return "";
        }
    }
}
