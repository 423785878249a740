package org.nakhoda.dist.certificate;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.dist.output.TextTable;

/** The text of {@code nakhoda certificate list}. */
final class CertificateTable implements Revocation.Lookup {
    private final Map<String, IssuedCertificate> inventory = new HashMap<>();
    private final Map<String, Revocation> revocations = new TreeMap<>();

    CertificateTable(List<IssuedCertificate> inventory, List<Revocation> revocations) {
        inventory.forEach(entry -> this.inventory.put(entry.serialNumber(), entry));
        revocations.forEach(revocation -> this.revocations.put(revocation.name(), revocation));
    }

    @Override
    public Optional<Revocation> revocation(String name) {
        return Optional.ofNullable(revocations.get(name));
    }

    @Override
    public Optional<IssuedCertificate> issued(String serialNumber) {
        return Optional.ofNullable(inventory.get(serialNumber));
    }

    String text(Instant now) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("SERIAL", "USER", "GROUPS", "EXPIRES", "STATUS", "SOURCE"));
        inventory.values().stream()
                .sorted(Comparator.comparing(IssuedCertificate::user).thenComparing(IssuedCertificate::issuedAt))
                .forEach(entry -> rows.add(List.of(
                        entry.serialNumber(),
                        entry.user(),
                        entry.groups().isEmpty() ? "-" : String.join(",", entry.groups()),
                        time(entry.notAfter()),
                        status(entry, now),
                        source(entry))));
        if (revocations.isEmpty()) {
            return TextTable.of(rows);
        }
        List<List<String>> revoked = new ArrayList<>();
        revoked.add(List.of("REVOKED", "AT", "REASON"));
        for (Revocation revocation : revocations.values()) {
            String what =
                    revocation.user().isEmpty() ? "serial " + revocation.serialNumber() : "user " + revocation.user();
            revoked.add(List.of(what, time(revocation.revokedAt()), revocation.reason()));
        }
        return TextTable.of(rows) + "\n" + TextTable.of(revoked);
    }

    private String status(IssuedCertificate entry, Instant now) {
        if (Revocation.covering(new CertificateId(entry.serialNumber(), entry.user(), entry.issuedAt()), this)
                .isPresent()) {
            return "revoked";
        }
        return entry.notAfter().isBefore(now) ? "expired" : "valid";
    }

    private static String source(IssuedCertificate entry) {
        if (entry.master().isEmpty()) {
            return "requested by " + entry.requester();
        }
        return (entry.inUse() ? "" : "formerly ") + "pki/" + entry.file() + ".crt on " + entry.master();
    }

    private static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
