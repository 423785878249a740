package org.nakhoda.dist.runtime;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import org.nakhoda.host.process.PidFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes what the cluster's own containerd leaves on the machine when it dies in the wrong moment, and which CRI does not tell of. */
public final class ContainerdLeakCleaner implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerdLeakCleaner.class);

    /** Longer than the start of a sandbox takes between two of its steps. */
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(30);

    private final LeakedShimCleaner shims;
    private final LeakedNetworkNamespaceCleaner networks;
    private final InstantSource clock;

    public ContainerdLeakCleaner(Containerd containerd, PidFile process, InstantSource clock) {
        this.shims = new LeakedShimCleaner(containerd);
        this.networks = new LeakedNetworkNamespaceCleaner(process);
        this.clock = clock;
    }

    @Override
    public void run() {
        try {
            while (true) {
                look();
                Thread.sleep(BETWEEN_LOOKS.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() throws InterruptedException {
        try {
            networks.look(clock.instant());
            shims.look();
        } catch (IOException e) {
            LOG.warn("Failed to check for resources leaked by containerd, retrying later: {}", e.getMessage());
        }
    }
}
