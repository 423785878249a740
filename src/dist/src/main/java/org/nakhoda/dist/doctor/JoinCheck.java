package org.nakhoda.dist.doctor;

import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.worker.WorkerJoiner;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.BootstrapToken;
import org.nakhoda.host.join.CaCertHash;
import org.nakhoda.host.join.ClusterCaDiscovery;
import org.nakhoda.host.join.JoinApiClient;
import org.nakhoda.host.join.VersionCheck;

/**
 * Whether a cluster would let this machine join: address, certificate, version, clock, token and the node's name, in the
 * order in which joining meets them. The first fault hides the others. Nothing is asked of the cluster that changes it.
 */
public final class JoinCheck {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int UNAUTHORIZED = 401;

    private JoinCheck() {}

    /** @param settings with the master's URL if this is to be a worker */
    public static PreflightCheck of(
            URI server, Settings settings, BootstrapToken token, CaCertHash hash, InstantSource clock) {
        return PreflightCheck.one("joining " + server, () -> {
            SSLContext trusting = ClusterCaDiscovery.trusting(new ClusterCaDiscovery(server, clock).authority(hash));
            VersionCheck.require(
                    new JoinApiClient(server, trusting, Optional.empty()), "all machines of a cluster must run", clock);
            JoinApiClient api = new JoinApiClient(server, trusting, Optional.of(token.toString()));
            if (settings.worker()) {
                admitted(settings, api, clock);
            } else if (api.get("/version", LIMIT).code() == UNAUTHORIZED) {
                throw new UserErrorException(
                        "the token is invalid or has expired; create a new join command with `nakhoda"
                                + " token` on a master");
            }
            return Optional.empty();
        });
    }

    private static void admitted(Settings settings, JoinApiClient api, InstantSource clock)
            throws UserErrorException, InterruptedException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        try (ProgressReporter unseen = new ProgressReporter(nowhere, false)) {
            new WorkerJoiner(settings, unseen, clock).admitted(api);
        }
    }
}
