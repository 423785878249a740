package org.nakhoda.dist.status;

import java.nio.file.Files;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.host.datadir.DnsFiles;

/** Whether the DNS process listens, and why not. */
public record DnsReadiness(DataDirectoryLayout layout) implements ReadinessWaiter.Probe {
    @Override
    public ReadinessWaiter.Observation now() {
        DnsFiles files = DnsFiles.of(layout);
        if (files.isServed()) {
            return ReadinessWaiter.Observation.READY;
        }
        if (!Files.exists(files.zone())) {
            return ReadinessWaiter.Observation.waiting("waiting for the node agent to set up the network");
        }
        return files.error()
                .map(ReadinessWaiter.Observation::broken)
                .orElse(ReadinessWaiter.Observation.waiting("starting"));
    }

    /** For {@code status}. */
    String health() {
        ReadinessWaiter.Observation observation = now();
        return observation.ready() ? "ok" : observation.lacks();
    }
}
