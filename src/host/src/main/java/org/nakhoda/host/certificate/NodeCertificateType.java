package org.nakhoda.host.certificate;

/** The two certificates of a node, each with Kubernetes' signer for it. */
public enum NodeCertificateType {
    /** By which the API server knows the node. */
    CLIENT("kubernetes.io/kube-apiserver-client-kubelet", "client auth"),
    /** By which callers of the node's agent know that they have reached it. */
    SERVING("kubernetes.io/kubelet-serving", "server auth");

    private final String signer;
    private final String purpose;

    NodeCertificateType(String signer, String purpose) {
        this.signer = signer;
        this.purpose = purpose;
    }

    String signer() {
        return signer;
    }

    /** The extended key usage, in Kubernetes' words. */
    String purpose() {
        return purpose;
    }
}
