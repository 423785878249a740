package org.nakhoda.controllers.certificates;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Subject;

/** Kubernetes' own signers, each with what it signs. */
enum BuiltinSigner {
    /** Client certificates of whoever an administrator approves. */
    API_CLIENT("kubernetes.io/kube-apiserver-client") {
        @Override
        Optional<String> refusal(CertificateRequest wanted, Set<String> usages) {
            if (!CLIENT.containsAll(usages) || !usages.contains("client auth")) {
                return Optional.of("invalid usages: \"client auth\" is required, and only \"digital signature\" and"
                        + " \"key encipherment\" may be added");
            }
            return noAdministrator(wanted);
        }
    },
    /** Client certificates of nodes. */
    NODE_CLIENT("kubernetes.io/kube-apiserver-client-kubelet") {
        @Override
        Optional<String> refusal(CertificateRequest wanted, Set<String> usages) {
            if (!wanted.names().isEmpty()) {
                return Optional.of("subject alternative names are not allowed");
            }
            return ofNode(wanted).or(() -> exactly(usages, "client auth"));
        }
    },
    /** Serving certificates of nodes' agents. */
    NODE_SERVING("kubernetes.io/kubelet-serving") {
        @Override
        Optional<String> refusal(CertificateRequest wanted, Set<String> usages) {
            if (!wanted.names().emails().isEmpty() || !wanted.names().uris().isEmpty()) {
                return Optional.of("email addresses and URIs are not allowed as subject alternative names");
            }
            if (wanted.names().isEmpty()) {
                return Optional.of("a DNS name or an IP address is required as subject alternative name");
            }
            return ofNode(wanted).or(() -> exactly(usages, "server auth"));
        }
    },
    /** Only for requests that an earlier release stored: validation rejects new ones. */
    LEGACY("kubernetes.io/legacy-unknown") {
        @Override
        Optional<String> refusal(CertificateRequest wanted, Set<String> usages) {
            return noAdministrator(wanted);
        }
    };

    private static final Set<String> CLIENT = Set.of("client auth", "digital signature", "key encipherment");

    private final String text;

    BuiltinSigner(String text) {
        this.text = text;
    }

    /** The signer of a request, or empty if it is somebody else's. */
    static Optional<BuiltinSigner> of(String signerName) {
        return Arrays.stream(values())
                .filter(signer -> signer.text.equals(signerName))
                .findFirst();
    }

    /** Why such a certificate is not signed, or empty if it is. */
    abstract Optional<String> refusal(CertificateRequest wanted, Set<String> usages);

    /** The subject of the certificate for a request that this signer accepts. A node's has nothing but its name and group. */
    Subject subject(CertificateRequest wanted) {
        return this == NODE_CLIENT || this == NODE_SERVING
                ? Subject.ofNode(wanted.subject().nodeName().orElseThrow())
                : wanted.subject();
    }

    /** Admission checks this too, but a stored request may be older than that check. */
    private static Optional<String> noAdministrator(CertificateRequest wanted) {
        return wanted.subject().organizations().contains(Subject.ADMINISTRATORS)
                ? Optional.of("the group " + Subject.ADMINISTRATORS + " is not allowed")
                : Optional.empty();
    }

    private static Optional<String> ofNode(CertificateRequest wanted) {
        if (!wanted.subject().organizations().equals(List.of(Subject.NODES))) {
            return Optional.of("subject organization is not " + Subject.NODES);
        }
        if (wanted.subject().nodeName().isEmpty()) {
            return Optional.of("subject common name does not begin with " + Subject.NODE_PREFIX);
        }
        return Optional.empty();
    }

    /** RSA keys encipher keys, others do not: both forms are good. */
    private static Optional<String> exactly(Set<String> usages, String purpose) {
        Set<String> rest = new HashSet<>(usages);
        rest.remove("key encipherment");
        return rest.equals(Set.of("digital signature", purpose))
                ? Optional.empty()
                : Optional.of("invalid usages: \"digital signature\" and \"" + purpose
                        + "\" are required, and only \"key encipherment\" may be added");
    }
}
