package org.nakhoda.dist.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nakhoda.host.process.HostCommand;

/**
 * The application server gives up where the machine's name has no address, as on many a fresh one, although nothing here goes by
 * that name.
 */
public final class HostNameWorkaround {
    /** Runs what follows, as the same process, under a name that is its own address. Needs root. */
    private static final List<String> RENAMED =
            List.of("unshare", "--uts", "sh", "-c", "echo 127.0.0.1 >/proc/sys/kernel/hostname && exec \"$@\"", "sh");

    private HostNameWorkaround() {}

    /** What has to stand before the application server's command; mostly nothing. */
    public static List<String> remedy() {
        return hasAddress() ? List.of() : RENAMED;
    }

    /** Empty if the name has an address, or the remedy works. */
    public static Optional<String> fault() throws IOException, InterruptedException {
        if (hasAddress() || HostCommand.attempt(Duration.ofSeconds(30), RENAMED).ok()) {
            return Optional.empty();
        }
        return Optional.of("this machine's host name does not resolve, which the application server requires; run as"
                + " root: echo \"127.0.1.1 $(hostname)\" >> /etc/hosts");
    }

    private static boolean hasAddress() {
        try {
            InetAddress.getLocalHost();
            return true;
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
