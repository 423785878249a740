package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.security.cert.CertificateParsingException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.client.certificate.JoinTokenNodeGroup;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Approves nodes' requests for their own client certificate, if whoever asks may have that: {@code create} on
 * {@code certificatesigningrequests/selfnodeclient} for a node that renews its certificate, on {@code .../nodeclient} for a
 * machine that becomes a node. Unlike in Kubernetes, the latter does not cover the name of a master or of an existing node, so
 * that a join token cannot take over their identity. The exception is a token for one node ({@link JoinTokenNodeGroup}) that is not ready.
 * All other requests are left to people.
 */
public final class NodeClientCsrApprover implements Reconciler<ObjectName> {
    private static final String JOIN_TOKENS = "system:bootstrappers";

    private final Lister<CertificateSigningRequest> requests;
    private final Lister<Node> nodes;
    private final KubernetesClient client;
    private final ApiServerAddresses locations;
    private final CsrStatuses statuses;
    private final PendingCsrHandler pending;
    private final InstantSource clock;

    private NodeClientCsrApprover(
            Lister<CertificateSigningRequest> requests, Lister<Node> nodes, ControllerContext context) {
        this.requests = requests;
        this.nodes = nodes;
        this.client = context.clientFor(CsrSigningController.ACCOUNT);
        this.locations = new ApiServerAddresses(client);
        this.statuses = new CsrStatuses(client);
        this.pending = new PendingCsrHandler(context, client);
        this.clock = context.clock();
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<CertificateSigningRequest> requests = context.informers().of(CertificateSigningRequest.class);
        Informer<Node> nodes = context.informers().of(Node.class);
        return context.runner("certificate-approval", new NodeClientCsrApprover(requests, nodes, context))
                .fedBy(KeySource.of(requests))
                .fedBy(KeySource.lookedUp(nodes))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<CertificateSigningRequest> found = requests.get(key);
        if (found.isEmpty() || !CsrStatuses.isOpen(found.get(), BuiltinSigner.NODE_CLIENT)) {
            return Result.done();
        }
        CertificateSigningRequest request = found.get();
        CertificateSigningRequestSpec spec = request.getSpec();
        CertificateRequest wanted;
        try {
            wanted = CertificateRequest.parse(spec.getRequest());
        } catch (CertificateParsingException e) {
            return Result.done(); // people see it, and may deny it
        }
        if (BuiltinSigner.NODE_CLIENT
                .refusal(wanted, new HashSet<>(spec.getUsages()))
                .isPresent()) {
            return Result.done();
        }
        if (wanted.subject().commonName().equals(spec.getUsername()) && mayHave(spec, "selfnodeclient")) {
            approve(request, "Approved: a node renews its own client certificate.");
        } else if (mayHave(spec, "nodeclient")) {
            Optional<String> objection = objection(wanted.subject().nodeName().orElseThrow(), spec.getGroups());
            if (objection.isEmpty()) {
                approve(request, "Approved: the requester is allowed to obtain node client certificates.");
            } else if (spec.getGroups().contains(JOIN_TOKENS)) {
                // A pending request would be approved once the Node is gone, even after its token has expired.
                statuses.add(request, "approval", "Denied", "NodeNameNotAllowed", objection.get(), clock.instant());
            } else {
                return pending.keep(request, objection.get());
            }
        }
        return Result.done();
    }

    /** @return why a sender in these groups may not become this node; empty if it may */
    private Optional<String> objection(String node, List<String> groups) {
        if (NameValidation.subdomain(node) != null) {
            return Optional.of("the node name is not a valid DNS subdomain");
        }
        boolean boundToNode = groups.contains(JoinTokenNodeGroup.of(node));
        if (!boundToNode && JoinTokenNodeGroup.isAmong(groups)) {
            return Optional.of("the join token is restricted to a node name other than " + node);
        }
        if (locations.masters().stream().anyMatch(master -> master.name().equals(node))) {
            return Optional.of(node + " is the name of a master");
        }
        Optional<Node> existing = nodes.get(ObjectName.clusterScoped(node));
        if (existing.filter(Readiness::isNodeReady).isPresent()) {
            return Optional.of("the node " + node + " exists and is ready");
        }
        return existing.isPresent() && !boundToNode
                ? Optional.of("the node " + node
                        + " exists; replacing its machine needs a token from `nakhoda token --worker --for-node "
                        + node + "`")
                : Optional.empty();
    }

    private boolean mayHave(CertificateSigningRequestSpec spec, String subresource) {
        SubjectAccessReview review = client.resource(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(spec.getUsername())
                        .withUid(spec.getUid())
                        .withGroups(spec.getGroups())
                        .withExtra(spec.getExtra())
                        .withNewResourceAttributes()
                        .withGroup("certificates.k8s.io")
                        .withVersion("*")
                        .withResource("certificatesigningrequests")
                        .withSubresource(subresource)
                        .withVerb("create")
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .create();
        return review.getStatus() != null
                && Boolean.TRUE.equals(review.getStatus().getAllowed());
    }

    private void approve(CertificateSigningRequest request, String message) {
        statuses.add(request, "approval", "Approved", "AutoApproved", message, clock.instant());
    }
}
