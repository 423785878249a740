package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;

/** Handles a request that an approver leaves to an administrator: an Event says why, and the request is checked again later. */
final class PendingCsrHandler {
    private static final Duration MIN_DELAY = Duration.ofSeconds(1);

    private final EventRecorder events;
    private final InstantSource clock;

    PendingCsrHandler(ControllerContext context, KubernetesClient client) {
        this.events = context.events(client, CsrSigningController.ACCOUNT);
        this.clock = context.clock();
    }

    /** The delay is the request's age: short while the Node cache may be behind, long once only a person can help. */
    Result keep(CertificateSigningRequest request, String reason) {
        events.warning(request, "NotAutoApproved", "Not approved automatically: " + reason);
        Duration age = Duration.between(Instant.parse(request.getMetadata().getCreationTimestamp()), clock.instant());
        return Result.after(age.compareTo(MIN_DELAY) < 0 ? MIN_DELAY : age);
    }
}
