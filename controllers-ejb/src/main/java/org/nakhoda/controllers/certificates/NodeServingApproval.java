package org.nakhoda.controllers.certificates;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Feed;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.ControllerContext;

/**
 * Approves a node's request for the certificate of its agent, if the node asks for itself and for no names but the addresses
 * that its Node has. Kubernetes leaves this to people or to a further controller; without it nobody could read a new node's logs.
 */
public final class NodeServingApproval implements Reconciler<ObjectName> {
    private static final String NODE_USER = "system:node:";
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final Lister<CertificateSigningRequest> requests;
    private final Lister<Node> nodes;
    private final RequestStatuses statuses;
    private final InstantSource clock;

    private NodeServingApproval(
            Lister<CertificateSigningRequest> requests,
            Lister<Node> nodes,
            RequestStatuses statuses,
            InstantSource clock) {
        this.requests = requests;
        this.nodes = nodes;
        this.statuses = statuses;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<CertificateSigningRequest> requests = context.informers().of(CertificateSigningRequest.class);
        Informer<Node> nodes = context.informers().of(Node.class);
        return context.runner(
                        "certificate-serving-approval",
                        new NodeServingApproval(
                                requests,
                                nodes,
                                new RequestStatuses(context.clientFor(SigningController.ACCOUNT)),
                                context.clock()))
                .fedBy(Feed.of(requests))
                .fedBy(Feed.lookedUp(nodes))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<CertificateSigningRequest> found = requests.get(key);
        if (found.isEmpty() || !RequestStatuses.isOpen(found.get(), Signer.NODE_SERVING)) {
            return Result.done();
        }
        CertificateSigningRequest request = found.get();
        CertificateSigningRequestSpec spec = request.getSpec();
        Set<String> names;
        try {
            CertificateRequest wanted = CertificateRequest.parse(spec.getRequest());
            if (Signer.NODE_SERVING
                            .refusal(wanted, new HashSet<>(spec.getUsages()))
                            .isPresent()
                    || !wanted.subject().commonName().equals(spec.getUsername())) {
                return Result.done();
            }
            names = new HashSet<>(wanted.names().dns());
            wanted.names().addresses().forEach(address -> names.add(address.toString()));
        } catch (GeneralSecurityException e) {
            return Result.done(); // people see it, and may deny it
        }
        String node = spec.getUsername().substring(NODE_USER.length());
        if (addresses(nodes.get(ObjectName.clusterScoped(node))).containsAll(names)) {
            statuses.add(
                    request,
                    "approval",
                    "Approved",
                    "AutoApproved",
                    "Approved: a node asks for a certificate for its own addresses.",
                    clock.instant());
            return Result.done();
        }
        // what the node has just said of its addresses may not be known here yet
        return Result.after(later(request));
    }

    private static Set<String> addresses(Optional<Node> node) {
        List<NodeAddress> addresses =
                node.map(Node::getStatus).map(status -> status.getAddresses()).orElse(List.of());
        return addresses.stream().map(NodeAddress::getAddress).collect(Collectors.toSet());
    }

    /** As long again as the request is old: soon at first, and seldom when it is for people to decide. */
    private Duration later(CertificateSigningRequest request) {
        Instant made = Instant.parse(request.getMetadata().getCreationTimestamp());
        Duration age = Duration.between(made, clock.instant());
        return age.compareTo(SHORTEST) < 0 ? SHORTEST : age;
    }
}
