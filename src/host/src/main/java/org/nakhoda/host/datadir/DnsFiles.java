package org.nakhoda.host.datadir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.host.process.PidFile;

/**
 * The files through which the launcher, the node agent and the DNS process work together.
 *
 * @param zone what the agent publishes and the DNS process serves
 * @param started names the DNS process that was started last
 * @param listening names the DNS process that began to listen last
 * @param errorFile exists while the DNS process cannot serve the zone, and says why
 */
public record DnsFiles(Path zone, PidFile started, PidFile listening, Path errorFile) {
    /** The name of the process, its log and its pid file. */
    public static final String COMPONENT = "dns";

    /** The zone is in memory: it is rewritten often, must follow the cluster on a full disk too, and is outdated after a reboot. */
    public static DnsFiles of(DataDirectoryLayout layout) {
        UUID cluster = UUID.nameUUIDFromBytes(
                layout.data().toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8));
        return of(Path.of("/run/nakhoda-dns-" + cluster + ".zone"), layout.run());
    }

    public static DnsFiles of(Path zone, Path pidDirectory) {
        return new DnsFiles(
                zone,
                new PidFile(pidDirectory, COMPONENT),
                new PidFile(pidDirectory, COMPONENT + "-listening"),
                pidDirectory.resolve(COMPONENT + ".error"));
    }

    public Optional<String> error() {
        try {
            return Optional.of(Files.readString(errorFile));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether the process that was started last runs and listens. */
    public boolean isServed() {
        return listening
                .running()
                .filter(process -> started.read().filter(process::equals).isPresent())
                .isPresent();
    }
}
