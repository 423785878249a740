package org.nakhoda.apiserver.security.revocation;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AllocatingWriteHook;
import org.nakhoda.apiserver.admission.AllocatingWriteHook.Reservation;
import tools.jackson.databind.node.ObjectNode;

/** Sets the times of a CertificateRevocation, and rejects one that would lock a master out of its own cluster. */
public final class RevocationWriteHook implements AllocatingWriteHook {
    private final CertificateInventoryStore records;
    private final InstantSource clock;

    public RevocationWriteHook(CertificateInventoryStore records, InstantSource clock) {
        this.records = records;
        this.clock = clock;
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.type().resource().equals(RevocationKind.RESOURCE) && request.object() != null;
    }

    @Override
    public Reservation reserve(AdmissionRequest request) {
        ObjectNode spec = JsonTreeAccessors.child(request.object(), "spec");
        Optional<IssuedCertificate> issued = Optional.of(JsonTreeAccessors.text(spec, "serialNumber"))
                .filter(serialNumber -> !serialNumber.isEmpty())
                .flatMap(records::issued);
        if (request.old() == null
                && issued.isPresent()
                && issued.get().inUse()
                && records.isMember(issued.get().master())) {
            throw ApiException.forbidden(RevocationKind.RESOURCE, request.name(), whyInUse(issued.get()));
        }
        Instant now = clock.instant();
        Instant revokedAt = ColumnFactories.instant(JsonTreeAccessors.text(spec, "revokedAt"));
        if (revokedAt == null || revokedAt.isAfter(now)) {
            spec.put("revokedAt", now.toString());
        }
        if (JsonTreeAccessors.text(spec, "expiresAt").isEmpty()) {
            Instant unknown = now.plus(Revocation.DEFAULT_LIFETIME).truncatedTo(ChronoUnit.SECONDS);
            spec.put(
                    "expiresAt",
                    issued.map(IssuedCertificate::notAfter).orElse(unknown).toString());
        }
        return Reservation.NONE;
    }

    private static String whyInUse(IssuedCertificate issued) {
        String uses = "the master " + issued.master() + " uses this certificate as pki/" + issued.file() + ".crt; ";
        String remove = "remove the master with `nakhoda masters remove " + issued.master() + "`";
        return issued.user().startsWith(Subject.MASTER_PREFIX)
                ? uses + remove
                : uses + "run `nakhoda certificate revoke` on that master, which replaces the certificate first, or "
                        + remove;
    }
}
