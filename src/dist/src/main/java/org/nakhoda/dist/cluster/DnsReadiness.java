package org.nakhoda.dist.cluster;

import java.nio.file.Files;
import org.nakhoda.client.host.DataDirectoryLayout;
import org.nakhoda.client.host.DnsFiles;

/** Whether the DNS process listens, and why not. */
record DnsReadiness(DataDirectoryLayout layout) implements Waiting.Look {
    @Override
    public Waiting.Sight now() {
        DnsFiles files = DnsFiles.of(layout);
        if (files.isServed()) {
            return Waiting.Sight.READY;
        }
        if (!Files.exists(files.zone())) {
            return Waiting.Sight.waiting("waiting for the node agent to set up the network");
        }
        return files.error().map(Waiting.Sight::broken).orElse(Waiting.Sight.waiting("starting"));
    }

    /** For {@code status}. */
    String health() {
        Waiting.Sight sight = now();
        return sight.ready() ? "ok" : sight.lacks();
    }
}
