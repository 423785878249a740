package org.nakhoda.dist.runtime;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * containerd mounts a sandbox's network namespace first and writes down its name then: dying between the two, it forgets it. Nothing says
 * whose such a namespace is, and other runtimes have theirs in the same folder. So a stray is one that was made about the time when
 * this containerd died, and has neither a process nor an address a whole look later.
 */
final class LeakedNetworkNamespaceCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(LeakedNetworkNamespaceCleaner.class);
    private static final Path DIRECTORY = Path.of("/run/netns");

    /** How long containerd may take to write a name down, on a disk that is busy. */
    private static final Duration WRITING = Duration.ofSeconds(10);

    private final PidFile containerd;
    private Optional<ProcessRef> seen = Optional.empty();
    private Instant seenAt = Instant.EPOCH;
    private List<String> suspects = List.of();

    LeakedNetworkNamespaceCleaner(PidFile containerd) {
        this.containerd = containerd;
    }

    void look(Instant now) throws IOException, InterruptedException {
        for (String name : suspects) {
            if (isEmpty(name)
                    && HostCommand.attempt("ip", "netns", "delete", name).ok()) {
                LOG.info("Removed the network namespace {}, leaked when containerd crashed", name);
            }
        }
        suspects = List.of();
        Optional<ProcessRef> running = containerd.running();
        if (running.isPresent()) {
            if (seen.isPresent() && !seen.equals(running)) {
                suspects = madeSince(seenAt.minus(WRITING));
            }
            seen = running;
            seenAt = now;
        }
    }

    private static List<String> madeSince(Instant since) {
        File[] made = DIRECTORY
                .toFile()
                .listFiles(file -> file.getName().startsWith("cni-") && file.lastModified() >= since.toEpochMilli());
        return made == null ? List.of() : Stream.of(made).map(File::getName).toList();
    }

    /** Not if it is gone, or mounted only where this process does not see it. */
    private static boolean isEmpty(String name) throws IOException, InterruptedException {
        return saysNothing("ip", "-netns", name, "-oneline", "address", "show", "scope", "global")
                && saysNothing("ip", "netns", "pids", name);
    }

    private static boolean saysNothing(String... command) throws IOException, InterruptedException {
        HostCommand.Result result = HostCommand.attempt(command);
        return result.ok() && result.output().isBlank();
    }
}
