package org.nakhoda.node.stats;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.host.process.HostCommand;

/** The usage of the node's file systems. Inodes take a process to count, so they are asked for once a minute at most. */
final class FileSystemStats {
    private static final Duration FRESH = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final Map<FileStore, Inodes> inodes = new ConcurrentHashMap<>();

    FileSystemStats(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * A file system.
     *
     * @param available to others than root
     */
    record Disk(String device, long capacity, long free, long available, long inodes, long freeInodes) {
        long used() {
            return capacity - free;
        }

        long usedInodes() {
            return inodes - freeInodes;
        }
    }

    private record Inodes(long all, long free, Instant asked) {}

    /** The file system that a place is on; empty if there is no such place. */
    Optional<Disk> holding(Path place) {
        try {
            FileStore store = Files.getFileStore(place);
            Inodes counted = inodes(store, place);
            return Optional.of(new Disk(
                    store.name(),
                    store.getTotalSpace(),
                    store.getUnallocatedSpace(),
                    store.getUsableSpace(),
                    counted.all(),
                    counted.free()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Those of memory are as many as fit, and there may be one such file system for each pod. */
    private Inodes inodes(FileStore store, Path place) {
        Instant now = clock.instant();
        return store.type().equals("tmpfs")
                ? new Inodes(0, 0, now)
                : inodes.compute(
                        store,
                        (same, before) ->
                                before != null && before.asked().plus(FRESH).isAfter(now) ? before : count(place, now));
    }

    /** None where the file system does not count them. */
    private static Inodes count(Path place, Instant now) {
        try {
            String[] counts = HostCommand.run("stat", "--file-system", "--format=%c %d", place.toString())
                    .strip()
                    .split(" ");
            return new Inodes(Long.parseLong(counts[0]), Long.parseLong(counts[1]), now);
        } catch (IOException | NumberFormatException e) {
            return new Inodes(0, 0, now);
        }
    }
}
