package org.nakhoda.host.join;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;

/** Checks that the clocks of a cluster's machines agree, because certificates, tokens and Leases depend on it. */
public final class ClockSkewCheck {
    /** By this much the clocks of one cluster may differ. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    private static final Duration LIMIT = Duration.ofSeconds(5);

    private ClockSkewCheck() {}

    /** What is wrong between this machine's clock and those of the masters elsewhere, as far as they answer. */
    public static List<String> faults(Settings settings, InstantSource clock)
            throws IOException, GeneralSecurityException, InterruptedException {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        Map<String, URI> masters = new TreeMap<>(MasterGroupFile.of(layout).apiServers());
        masters.remove(settings.nodeName());
        settings.masterUrl().ifPresent(url -> masters.put("", url));
        List<String> faults = new ArrayList<>();
        for (URI master : masters.values()) {
            try {
                SSLContext trusting = ClusterCaDiscovery.trusting(
                        Pem.certificate(Files.readString(layout.pki().resolve("ca.crt"))));
                new JoinApiClient(master, trusting, Optional.empty())
                        .get("/version", LIMIT)
                        .date()
                        .flatMap(there -> fault(master, clock.instant(), there))
                        .ifPresent(faults::add);
            } catch (ConnectException | HttpTimeoutException e) {
                // that it is away is no matter of clocks
            }
        }
        return faults;
    }

    /** @param there the time that the server has told */
    public static Optional<String> fault(URI server, Instant here, Instant there) {
        return Duration.between(there, here).abs().compareTo(SKEW) <= 0
                ? Optional.empty()
                : Optional.of("clock skew: this machine's time is " + here.truncatedTo(ChronoUnit.SECONDS)
                        + ", the cluster's is " + there.truncatedTo(ChronoUnit.SECONDS) + " (" + server.getHost()
                        + "); correct the wrong clock, and run the same command again");
    }
}
