package org.nakhoda.dist.doctor;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.host.AddressChangeCheck;
import org.nakhoda.dist.status.ClusterStatus;
import org.nakhoda.host.join.ClockSkewCheck;

/** The checks of the cluster's components that run on this machine. */
final class RunningClusterChecks {
    /** Whoever renews them has done so long before. */
    private static final Duration LATE = Duration.ofDays(14);

    private RunningClusterChecks() {}

    static List<PreflightCheck> of(Settings settings, InstantSource clock) throws IOException, InterruptedException {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        List<PreflightCheck> checks = new ArrayList<>();
        for (ClusterStatus.Component component : ClusterStatus.of(layout).components()) {
            checks.add(PreflightCheck.one(component.name(), () -> fault(component)));
        }
        checks.add(PreflightCheck.one("address", () -> AddressChangeCheck.problem(settings)));
        checks.add(new PreflightCheck("certificates", () -> ending(layout.pki(), clock.instant())));
        checks.add(new PreflightCheck("clock", () -> ClockSkewCheck.faults(settings, clock)));
        return checks;
    }

    private static Optional<String> fault(ClusterStatus.Component component) {
        if (component.ok()) {
            return Optional.empty();
        }
        String what = component.process().isPresent() ? component.health() : "not running";
        return Optional.of(what + "; check `nakhoda logs " + component.name() + "`, or wait for it with `nakhoda up`");
    }

    static List<String> ending(Path pki, Instant now) throws IOException, GeneralSecurityException {
        List<String> faults = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(pki, "*.crt")) {
            for (Path file : files) {
                Instant end =
                        Pem.certificate(Files.readString(file)).getNotAfter().toInstant();
                if (now.plus(LATE).isAfter(end)) {
                    faults.add(file + (now.isAfter(end) ? " expired at " : " expires at ") + end
                            + " and was not renewed; `nakhoda down` and `nakhoda up` renew it");
                }
            }
        }
        return faults;
    }
}
