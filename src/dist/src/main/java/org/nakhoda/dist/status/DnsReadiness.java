package org.nakhoda.dist.status;

import java.nio.file.Files;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.host.datadir.DnsFiles;

/** Whether the DNS process listens, and why not. */
public record DnsReadiness(DataDirectoryLayout layout) implements ReadinessWaiter.Look {
    @Override
    public ReadinessWaiter.Sight now() {
        DnsFiles files = DnsFiles.of(layout);
        if (files.isServed()) {
            return ReadinessWaiter.Sight.READY;
        }
        if (!Files.exists(files.zone())) {
            return ReadinessWaiter.Sight.waiting("waiting for the node agent to set up the network");
        }
        return files.error().map(ReadinessWaiter.Sight::broken).orElse(ReadinessWaiter.Sight.waiting("starting"));
    }

    /** For {@code status}. */
    String health() {
        ReadinessWaiter.Sight sight = now();
        return sight.ready() ? "ok" : sight.lacks();
    }
}
