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
import org.nakhoda.api.settings.Settings;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.host.DataDirectoryLayout;
import org.nakhoda.client.join.ClockSkewCheck;
import org.nakhoda.dist.cluster.Status;
import org.nakhoda.dist.host.LostAddress;

/** How the part of a cluster fares that runs on this machine. */
final class RunningChecks {
    /** Whoever renews them has done so long before. */
    private static final Duration LATE = Duration.ofDays(14);

    private RunningChecks() {}

    static List<Check> of(Settings settings, InstantSource clock) throws IOException, InterruptedException {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        List<Check> checks = new ArrayList<>();
        for (Status.Component component : Status.of(layout).components()) {
            checks.add(Check.one(component.name(), () -> fault(component)));
        }
        checks.add(Check.one("address", () -> LostAddress.problem(settings)));
        checks.add(new Check("certificates", () -> ending(layout.pki(), clock.instant())));
        checks.add(new Check("clock", () -> ClockSkewCheck.faults(settings, clock)));
        return checks;
    }

    private static Optional<String> fault(Status.Component component) {
        if (component.ok()) {
            return Optional.empty();
        }
        String what = component.process().isPresent() ? component.health() : "it does not run";
        return Optional.of(what + "; `nakhoda logs " + component.name() + "` says why, and `nakhoda up` waits for it");
    }

    static List<String> ending(Path pki, Instant now) throws IOException, GeneralSecurityException {
        List<String> faults = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(pki, "*.crt")) {
            for (Path file : files) {
                Instant end =
                        Pem.certificate(Files.readString(file)).getNotAfter().toInstant();
                if (now.plus(LATE).isAfter(end)) {
                    faults.add(file + (now.isAfter(end) ? " ended at " : " ends at ") + end
                            + " and was not renewed; `nakhoda down` and `nakhoda up` renew it");
                }
            }
        }
        return faults;
    }
}
