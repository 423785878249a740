package org.nakhoda.node.shutdown;

import java.io.IOException;
import org.nakhoda.host.process.HostCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the machine's first process says of it. */
final class Systemd {
    private static final Logger LOG = LoggerFactory.getLogger(Systemd.class);

    private Systemd() {}

    static boolean isStopping() {
        try {
            return HostCommand.run("systemctl", "show", "--property=SystemState", "--value")
                    .strip()
                    .equals("stopping");
        } catch (IOException e) {
            LOG.warn(
                    "shutdown-grace has no effect, for systemd cannot be asked whether the machine shuts down: {}",
                    e.getMessage());
            return false;
        }
    }
}
