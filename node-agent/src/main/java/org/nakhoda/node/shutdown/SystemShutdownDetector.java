package org.nakhoda.node.shutdown;

import java.io.IOException;
import org.nakhoda.host.process.HostCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the machine's first process says of it. */
final class SystemShutdownDetector {
    private static final Logger LOG = LoggerFactory.getLogger(SystemShutdownDetector.class);

    private SystemShutdownDetector() {}

    static boolean isStopping() {
        try {
            return HostCommand.run("systemctl", "show", "--property=SystemState", "--value")
                    .strip()
                    .equals("stopping");
        } catch (IOException e) {
            LOG.warn(
                    "Graceful node shutdown (shutdown-grace) is disabled: failed to query systemd for the"
                            + " shutdown state: {}",
                    e.getMessage());
            return false;
        }
    }
}
