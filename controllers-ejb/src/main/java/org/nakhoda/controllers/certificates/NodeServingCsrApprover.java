package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.cert.CertificateParsingException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Approves a node's request for the certificate of its agent, if the node asks for itself and {@link ServingCertificateNamePolicy} has no objection.
 * Kubernetes leaves this to people or to a further controller; without it nobody could read a new node's logs.
 */
public final class NodeServingCsrApprover implements Reconciler<ObjectName> {
    private final Lister<CertificateSigningRequest> requests;
    private final Lister<Node> nodes;
    private final ApiServerAddresses locations;
    private final CsrStatuses statuses;
    private final PendingCsrHandler pending;
    private final InstantSource clock;

    private NodeServingCsrApprover(
            Lister<CertificateSigningRequest> requests, Lister<Node> nodes, ControllerContext context) {
        KubernetesClient client = context.clientFor(CsrSigningController.ACCOUNT);
        this.requests = requests;
        this.nodes = nodes;
        this.locations = new ApiServerAddresses(client);
        this.statuses = new CsrStatuses(client);
        this.pending = new PendingCsrHandler(context, client);
        this.clock = context.clock();
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<CertificateSigningRequest> requests = context.informers().of(CertificateSigningRequest.class);
        Informer<Node> nodes = context.informers().of(Node.class);
        return context.runner("certificate-serving-approval", new NodeServingCsrApprover(requests, nodes, context))
                .fedBy(KeySource.of(requests))
                .fedBy(KeySource.lookedUp(nodes))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<CertificateSigningRequest> found = requests.get(key);
        if (found.isEmpty() || !CsrStatuses.isOpen(found.get(), BuiltinSigner.NODE_SERVING)) {
            return Result.done();
        }
        CertificateSigningRequest request = found.get();
        CertificateSigningRequestSpec spec = request.getSpec();
        CertificateRequest wanted;
        try {
            wanted = CertificateRequest.parse(spec.getRequest());
        } catch (CertificateParsingException e) {
            return Result.done(); // stored by an earlier release; people see it, and may deny it
        }
        if (BuiltinSigner.NODE_SERVING
                        .refusal(wanted, new HashSet<>(spec.getUsages()))
                        .isPresent()
                || !wanted.subject().commonName().equals(spec.getUsername())
                || !spec.getGroups().contains(Subject.NODES)) {
            return Result.done();
        }
        Optional<String> objection = new ServingCertificateNamePolicy(
                        nodes.all(), locations.masters(), locations.serviceRanges())
                .objection(wanted.subject().nodeName().orElseThrow(), wanted.names());
        if (objection.isPresent()) {
            return pending.keep(request, objection.get());
        }
        statuses.add(
                request,
                "approval",
                "Approved",
                "AutoApproved",
                "Approved: a node requests a certificate for its own addresses.",
                clock.instant());
        return Result.done();
    }
}
