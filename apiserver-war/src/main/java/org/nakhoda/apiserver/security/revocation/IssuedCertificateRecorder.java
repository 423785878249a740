package org.nakhoda.apiserver.security.revocation;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AllocatingWriteHook;
import org.nakhoda.apiserver.admission.AllocatingWriteHook.Reservation;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records a client certificate in the inventory before it appears in its CertificateSigningRequest, so that nobody holds a certificate
 * that the inventory has not seen. A renewal that a user requested before being revoked fails instead.
 */
public final class IssuedCertificateRecorder implements AllocatingWriteHook {
    private static final GroupResource REQUESTS =
            new GroupResource("certificates.k8s.io", "certificatesigningrequests");

    /** The signers that issue client certificates with the cluster's CA. */
    private static final Set<String> SIGNERS = Set.of(
            "kubernetes.io/kube-apiserver-client",
            "kubernetes.io/kube-apiserver-client-kubelet",
            "kubernetes.io/legacy-unknown");

    private final CertificateInventoryStore records;
    private final Runnable recorded;
    private final InstantSource clock;

    /** @param recorded called after each new entry; must not block */
    public IssuedCertificateRecorder(CertificateInventoryStore records, Runnable recorded, InstantSource clock) {
        this.records = records;
        this.recorded = recorded;
        this.clock = clock;
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.type().resource().equals(REQUESTS)
                && request.old() != null
                && request.object() != null
                && SIGNERS.contains(JsonTreeAccessors.text(request.old(), "spec", "signerName"))
                && JsonTreeAccessors.text(request.old(), "status", "certificate")
                        .isEmpty()
                && !JsonTreeAccessors.text(request.object(), "status", "certificate")
                        .isEmpty();
    }

    @Override
    public Reservation reserve(AdmissionRequest request) {
        ObjectNode csr = request.object();
        Optional<IssuedCertificate> issued = entry(csr);
        if (issued.isEmpty()) {
            return Reservation.NONE;
        }
        if (isRenewalOfRevoked(issued.get(), csr)) {
            fail(csr);
        } else if (!request.dryRun()
                && records.issued(issued.get().serialNumber()).isEmpty()) {
            records.put(issued.get());
            recorded.run();
        }
        return Reservation.NONE;
    }

    /** Empty for a certificate that authenticates nobody. */
    private Optional<IssuedCertificate> entry(ObjectNode csr) {
        try {
            X509Certificate certificate =
                    Pem.certificate(Pem.ofField(JsonTreeAccessors.text(csr, "status", "certificate")));
            return Optional.of(IssuedCertificate.of(
                            certificate, clock.instant(), JsonTreeAccessors.text(csr, "spec", "username")))
                    .filter(issued -> !issued.user().isEmpty());
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    private boolean isRenewalOfRevoked(IssuedCertificate issued, ObjectNode csr) {
        Instant requested = ColumnFactories.instant(JsonTreeAccessors.text(csr, "metadata", "creationTimestamp"));
        return issued.isRenewal()
                && records.revocation(Revocation.nameOfUser(issued.user()))
                        .filter(revocation -> revocation.coversRenewalAt(requested))
                        .isPresent();
    }

    private void fail(ObjectNode csr) {
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode status = JsonTreeAccessors.child(csr, "status");
        status.remove("certificate");
        JsonTreeAccessors.list(status, "conditions")
                .addObject()
                .put("type", "Failed")
                .put("status", "True")
                .put("reason", "RequesterRevoked")
                .put(
                        "message",
                        "The requester's certificates were revoked after this request, or less than a minute before it.")
                .put("lastUpdateTime", now)
                .put("lastTransitionTime", now);
    }
}
