package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Deletes requests for certificates that are of no use any more: an hour after they were signed or refused, a day after the
 * request or its approval if nobody did more, and at once when the certificate has expired.
 */
public final class CsrCleanerController implements Reconciler<ObjectName> {
    private static final Duration AFTER_VERDICT = Duration.ofHours(1);
    private static final Duration WITHOUT_CERTIFICATE = Duration.ofHours(24);

    private final Lister<CertificateSigningRequest> requests;
    private final KubernetesClient client;
    private final InstantSource clock;

    private CsrCleanerController(
            Lister<CertificateSigningRequest> requests, KubernetesClient client, InstantSource clock) {
        this.requests = requests;
        this.client = client;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<CertificateSigningRequest> requests = context.informers().of(CertificateSigningRequest.class);
        return context.runner(
                        "certificate-cleanup",
                        new CsrCleanerController(
                                requests, context.clientFor(CsrSigningController.ACCOUNT), context.clock()))
                .fedBy(KeySource.of(requests))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<CertificateSigningRequest> found = requests.get(key);
        if (found.isEmpty()) {
            return Result.done();
        }
        Instant now = clock.instant();
        Instant end = end(found.get());
        if (end.isAfter(now)) {
            return Result.after(Duration.between(now, end).plusSeconds(1));
        }
        client.resource(found.get()).delete();
        return Result.done();
    }

    /** When a request is of no use any more. */
    static Instant end(CertificateSigningRequest request) {
        boolean signed = !CsrStatuses.certificate(request).isEmpty();
        Optional<Instant> over = verdict(request, "Failed")
                .or(() -> verdict(request, "Denied"))
                .or(() -> verdict(request, "Approved").filter(approval -> signed))
                .map(verdict -> verdict.plus(AFTER_VERDICT));
        Instant end = over.orElseGet(() -> verdict(request, "Approved")
                .orElseGet(() -> Instant.parse(request.getMetadata().getCreationTimestamp()))
                .plus(WITHOUT_CERTIFICATE));
        return expiry(CsrStatuses.certificate(request))
                .filter(expiry -> expiry.isBefore(end))
                .orElse(end);
    }

    private static Optional<Instant> verdict(CertificateSigningRequest request, String type) {
        return CsrStatuses.find(request, type)
                .map(CertificateSigningRequestCondition::getLastUpdateTime)
                .flatMap(Timestamps::parse);
    }

    /** @param certificate PEM in base64; whoever signs may have written anything */
    private static Optional<Instant> expiry(String certificate) {
        if (certificate.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Pem.certificate(Pem.ofField(certificate)).getNotAfter().toInstant());
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }
}
