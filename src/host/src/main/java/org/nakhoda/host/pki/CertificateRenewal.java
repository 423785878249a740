package org.nakhoda.host.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the master's certificates for as long as the cluster runs, which may be for years. Who uses them takes up new files by
 * itself. The node's certificates are its agent's affair.
 */
public final class CertificateRenewal implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

    /** Also for clocks that jump, and for an attempt that failed. */
    private static final Duration LOOK = Duration.ofMinutes(10);

    private final DataDirectoryLayout layout;
    private final Settings settings;
    private final Clock clock;
    private final Runnable renewed;
    private List<String> warned = List.of();

    /** @param renewed is told whenever there are new files */
    public CertificateRenewal(DataDirectoryLayout layout, Settings settings, Clock clock, Runnable renewed) {
        this.layout = layout;
        this.settings = settings;
        this.clock = clock;
        this.renewed = renewed;
    }

    @Override
    public void run() {
        try {
            while (true) {
                look();
                Thread.sleep(LOOK.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return what was renewed, by its files' base names */
    List<String> look() {
        try {
            List<String> made = new ClusterPki(layout.pki(), clock).renew(settings);
            if (!made.isEmpty()) {
                LOG.info("Renewed certificates: {}", String.join(", ", made));
                Kubeconfig.writeAdmin(
                        layout.adminKubeconfig(),
                        layout.pki(),
                        settings.apiServer().toString());
                renewed.run();
            }
            warn(CertificateExpiryCheck.warnings(layout.pki(), clock.instant()));
            return made;
        } catch (IOException | GeneralSecurityException | RuntimeException | LinkageError e) {
            // the last: this may run for the first time long after the program's files were replaced
            LOG.error("Failed to renew the certificates in {}, retrying: {}", layout.pki(), e, e);
            return List.of();
        }
    }

    /** Once for each state of affairs; {@code status} repeats it. */
    private void warn(List<String> warnings) {
        if (!warnings.equals(warned)) {
            warned = warnings;
            warnings.forEach(LOG::warn);
        }
    }
}
