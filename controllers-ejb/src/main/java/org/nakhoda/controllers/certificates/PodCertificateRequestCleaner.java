package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.context.ControllerContext;

/** Deletes PodCertificateRequests after 15 minutes. By then a node has read the certificate, or asks again. */
public final class PodCertificateRequestCleaner implements Reconciler<ObjectName> {
    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private final Lister<PodCertificateRequest> requests;
    private final KubernetesClient client;
    private final InstantSource clock;

    private PodCertificateRequestCleaner(
            Lister<PodCertificateRequest> requests, KubernetesClient client, InstantSource clock) {
        this.requests = requests;
        this.client = client;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<PodCertificateRequest> requests = context.informers().of(PodCertificateRequest.class);
        return context.runner(
                        "pod-certificate-request-cleanup",
                        new PodCertificateRequestCleaner(
                                requests, context.clientFor("podcertificaterequestcleaner"), context.clock()))
                .fedBy(KeySource.of(requests))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        PodCertificateRequest request = requests.get(key).orElse(null);
        if (request == null) {
            return Result.done();
        }
        Duration left = Duration.between(
                clock.instant(),
                Instant.parse(request.getMetadata().getCreationTimestamp()).plus(LIFETIME));
        if (!left.isNegative()) {
            return Result.after(left.plusSeconds(1));
        }
        UidPreconditionDelete.plain().of(request, client);
        return Result.done();
    }
}
