package org.nakhoda.node.proxy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sizes the kernel's conntrack table as kube-proxy does: every connection of a pod takes an entry, and packets are dropped when it is full.
 * What an administrator has set higher stays.
 */
final class ConntrackSettings {
    private static final Logger LOG = LoggerFactory.getLogger(ConntrackSettings.class);
    private static final Path SETTINGS = Path.of("/proc/sys/net/netfilter");
    private static final long PER_CPU = 32_768;
    private static final long LEAST = 131_072;

    private ConntrackSettings() {}

    /** The least value of each setting, by file name. */
    static Map<String, Long> wanted(int cpus) {
        return new TreeMap<>(Map.of(
                "nf_conntrack_max", Math.max(LEAST, cpus * PER_CPU),
                "nf_conntrack_tcp_timeout_established", 86_400L,
                "nf_conntrack_tcp_timeout_close_wait", 3_600L));
    }

    /** Raises what is too low. Containers may not, and go on with what the machine has. */
    static void prepare() {
        wanted(Runtime.getRuntime().availableProcessors()).forEach((name, least) -> {
            Path file = SETTINGS.resolve(name);
            try {
                if (Long.parseLong(Files.readString(file).strip()) < least) {
                    Files.writeString(file, Long.toString(least));
                }
            } catch (IOException | NumberFormatException e) {
                LOG.debug("Failed to change {}: {}", file, e.toString());
            }
        });
    }
}
