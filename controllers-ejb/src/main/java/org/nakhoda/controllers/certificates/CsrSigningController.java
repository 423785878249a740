package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ClusterCa;
import org.nakhoda.controllers.context.ControllerContext;

/** Signs approved requests for certificates of Kubernetes' own signers. One that a signer does not sign is marked as failed. */
public final class CsrSigningController implements Reconciler<ObjectName> {
    static final String ACCOUNT = "certificate-controller";

    private final Lister<CertificateSigningRequest> requests;
    private final CsrStatuses statuses;
    private final ClusterCa authority;
    private final KubeletCaPublisher kubeletCa;
    private final InstantSource clock;

    private CsrSigningController(
            Lister<CertificateSigningRequest> requests,
            CsrStatuses statuses,
            ClusterCa authority,
            KubeletCaPublisher kubeletCa,
            InstantSource clock) {
        this.requests = requests;
        this.statuses = statuses;
        this.authority = authority;
        this.kubeletCa = kubeletCa;
        this.clock = clock;
    }

    /** The signer, and the publisher of the CA for agents' serving certificates. */
    public static List<ControllerRunner<ObjectName>> runners(ControllerContext context, ClusterCa authority) {
        Informer<CertificateSigningRequest> requests = context.informers().of(CertificateSigningRequest.class);
        KubeletCaPublisher kubeletCa = new KubeletCaPublisher(context, authority.kubeletCa());
        return List.of(
                context.runner(
                                "certificate-signing",
                                new CsrSigningController(
                                        requests,
                                        new CsrStatuses(context.clientFor(ACCOUNT)),
                                        authority,
                                        kubeletCa,
                                        context.clock()))
                        .fedBy(KeySource.of(requests))
                        .fedBy(KeySource.lookedUp(kubeletCa.configMaps()))
                        .build(),
                kubeletCa.runner(context));
    }

    @Override
    public Result reconcile(ObjectName key) throws GeneralSecurityException {
        Optional<CertificateSigningRequest> found = requests.get(key);
        if (found.isEmpty() || !isToBeSigned(found.get())) {
            return Result.done();
        }
        CertificateSigningRequest request = found.get();
        CertificateSigningRequestSpec spec = request.getSpec();
        Optional<BuiltinSigner> signer = BuiltinSigner.of(spec.getSignerName());
        if (signer.isEmpty()) {
            return Result.done();
        }
        Set<String> usages = new HashSet<>(spec.getUsages());
        CertificateRequest wanted;
        Optional<String> refusal;
        try {
            wanted = CertificateRequest.parse(spec.getRequest());
            refusal = signer.get().refusal(wanted, usages);
        } catch (CertificateParsingException e) {
            wanted = null;
            refusal = Optional.of(String.valueOf(e.getMessage()));
        }
        if (refusal.isPresent()) {
            statuses.add(request, "status", "Failed", "SignerValidationFailure", refusal.get(), clock.instant());
            return Result.done();
        }
        Integer seconds = spec.getExpirationSeconds();
        Duration lifetime = seconds == null ? Duration.ofDays(365) : Duration.ofSeconds(seconds);
        ClusterCa issuer =
                signer.get() == BuiltinSigner.NODE_SERVING ? kubeletCa.inUse().orElse(authority) : authority;
        X509Certificate issued = issuer.sign(signer.get().subject(wanted), wanted, usages, lifetime, clock.instant());
        String pem = Pem.encode(Pem.CERTIFICATE, issued.getEncoded());
        statuses.signed(request, Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII)));
        return Result.done();
    }

    private static boolean isToBeSigned(CertificateSigningRequest request) {
        return CsrStatuses.has(request, "Approved")
                && !CsrStatuses.has(request, "Denied")
                && !CsrStatuses.has(request, "Failed")
                && CsrStatuses.certificate(request).isEmpty();
    }
}
