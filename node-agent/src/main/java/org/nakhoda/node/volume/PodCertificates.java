package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.nakhoda.client.write.SafeReferenceLookup;
import org.nakhoda.host.certificate.PodCertificateKey;
import org.nakhoda.node.event.PodEvents;

/**
 * Gets and renews the certificates of {@code podCertificate} volume sources. It has no thread or watch: each sync of a pod takes the next step.
 * Keys are in memory only, so a restarted agent requests new certificates.
 *
 * <pre>
 *   new --create request--> waiting --Issued--> current --beginRefreshAt--> waiting, with the current certificate in use
 *                            |   +--request deleted--> a new request
 *                            +--Denied or Failed--> rejected, for the life of the pod
 * </pre>
 */
public final class PodCertificates {
    /** Each one costs the node a key generation, which takes seconds for RSA. */
    private static final int MAX_PER_POD = 64;

    private static final Duration OVERDUE = Duration.ofMinutes(10);

    private final KubernetesClient client;
    private final Supplier<Optional<Node>> node;
    private final PodEvents events;
    private final InstantSource clock;

    /** By pod UID and source. Only a pod's worker touches its entries. */
    private final Map<String, Map<String, State>> states = new ConcurrentHashMap<>();

    /** Both in PEM. */
    record Credential(String key, String chain, Instant refreshAt, Instant notAfter) {
        @Override
        public String toString() {
            return "a certificate until " + notAfter;
        }
    }

    private static final class State {
        private Credential current;
        private PodCertificateKey nextKey;
        private String request;
        private String rejection;
    }

    public PodCertificates(
            KubernetesClient client, Supplier<Optional<Node>> node, PodEvents events, InstantSource clock) {
        this.client = client;
        this.node = node;
        this.events = events;
        this.clock = clock;
    }

    /**
     * @param id distinguishes the pod's sources
     * @return empty while the first certificate has not been issued
     * @throws VolumeException if the signer has rejected a request
     */
    Optional<Credential> get(Pod pod, String id, PodCertificateProjection source) throws VolumeException {
        Map<String, State> ofPod = states.computeIfAbsent(pod.getMetadata().getUid(), uid -> new ConcurrentHashMap<>());
        if (ofPod.size() >= MAX_PER_POD && !ofPod.containsKey(id)) {
            throw new VolumeException("a pod may have at most " + MAX_PER_POD + " podCertificate sources");
        }
        State state = ofPod.computeIfAbsent(id, key -> new State());
        if (state.rejection == null
                && (state.current == null || !clock.instant().isBefore(state.current.refreshAt()))) {
            if (state.request != null) {
                poll(pod, state);
            } else {
                request(pod, source, state);
            }
        }
        if (state.rejection != null) {
            throw new VolumeException(state.rejection);
        }
        if (state.current != null) {
            warnIfLate(pod, state.current, source.getSignerName());
        }
        return Optional.ofNullable(state.current);
    }

    private void request(Pod pod, PodCertificateProjection source, State state) throws VolumeException {
        String namespace = pod.getMetadata().getNamespace();
        String accountName = pod.getSpec().getServiceAccountName();
        Node own = node.get().orElseThrow(() -> VolumeException.pending("the node is not registered yet"));
        ServiceAccount account = SafeReferenceLookup.get(
                        client.serviceAccounts().inNamespace(namespace), accountName)
                .orElseThrow(() -> new VolumeException("serviceaccount \"" + accountName + "\" not found"));
        try {
            if (state.nextKey == null) {
                state.nextKey = PodCertificateKey.generate(source.getKeyType());
            }
        } catch (GeneralSecurityException e) {
            throw new VolumeException("cannot generate a key: " + e.getMessage(), e);
        }
        PodCertificateRequest request = new PodCertificateRequestBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withGenerateName("req-")
                .addNewOwnerReference()
                .withApiVersion("v1")
                .withKind("Pod")
                .withName(pod.getMetadata().getName())
                .withUid(pod.getMetadata().getUid())
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withSignerName(source.getSignerName())
                .withPodName(pod.getMetadata().getName())
                .withPodUID(pod.getMetadata().getUid())
                .withServiceAccountName(accountName)
                .withServiceAccountUID(account.getMetadata().getUid())
                .withNodeName(own.getMetadata().getName())
                .withNodeUID(own.getMetadata().getUid())
                .withMaxExpirationSeconds(source.getMaxExpirationSeconds())
                .withUnverifiedUserAnnotations(source.getUserAnnotations())
                .withStubPKCS10Request(state.nextKey.stubRequest())
                .endSpec()
                .build();
        state.request = client.resource(request).create().getMetadata().getName();
    }

    private void poll(Pod pod, State state) throws VolumeException {
        // a node may list its requests, whereas a get of a deleted one would be forbidden
        List<PodCertificateRequest> found = client.resources(PodCertificateRequest.class)
                .inNamespace(pod.getMetadata().getNamespace())
                .withFields(Map.of("spec.nodeName", pod.getSpec().getNodeName(), "metadata.name", state.request))
                .list()
                .getItems();
        if (found.isEmpty()) {
            state.request = null;
            return;
        }
        var status = found.get(0).getStatus();
        // an administrator could have replaced the request with one for another key
        if (status == null
                || status.getConditions().isEmpty()
                || !state.nextKey.stubRequest().equals(found.get(0).getSpec().getStubPKCS10Request())) {
            return;
        }
        Condition outcome = status.getConditions().get(0);
        if (outcome.getType().equals("Issued")) {
            String chain = String.join("", TrustBundleContent.certificates(status.getCertificateChain()));
            state.current = new Credential(
                    state.nextKey.privateKeyPem(),
                    chain,
                    Instant.parse(status.getBeginRefreshAt()),
                    Instant.parse(status.getNotAfter()));
        } else {
            state.rejection = "PodCertificateRequest %s is %s: %s: %s"
                    .formatted(state.request, outcome.getType(), outcome.getReason(), outcome.getMessage());
            events.warning(pod, "", outcome.getType(), state.rejection);
        }
        state.nextKey = null;
        state.request = null;
    }

    private void warnIfLate(Pod pod, Credential credential, String signer) {
        Instant now = clock.instant();
        if (now.isAfter(credential.notAfter())) {
            events.warning(
                    pod,
                    "",
                    "CertificateExpired",
                    "The certificate has expired, and " + signer + " has not issued a new one");
        } else if (now.isAfter(credential.refreshAt().plus(OVERDUE))) {
            events.warning(
                    pod,
                    "",
                    "CertificateOverdueForRefresh",
                    signer + " has not renewed the certificate, which expires at " + credential.notAfter());
        }
    }

    void forget(String podUid) {
        states.remove(podUid);
    }
}
