package org.nakhoda.api.validation;

import java.util.Set;

/** The labels that a node may set on itself under NodeRestriction: any outside Kubernetes' domains, and a few inside. */
public final class NodeOwnedLabels {
    private static final String RESTRICTED = "node-restriction.kubernetes.io";
    private static final Set<String> OF_AGENTS = Set.of(
            "beta.kubernetes.io/arch",
            "beta.kubernetes.io/instance-type",
            "beta.kubernetes.io/os",
            "failure-domain.beta.kubernetes.io/region",
            "failure-domain.beta.kubernetes.io/zone",
            "kubernetes.io/arch",
            "kubernetes.io/hostname",
            "kubernetes.io/os",
            "node.kubernetes.io/instance-type",
            "topology.kubernetes.io/region",
            "topology.kubernetes.io/zone");
    private static final Set<String> NAMESPACES_OF_AGENTS = Set.of("kubelet.kubernetes.io", "node.kubernetes.io");

    private NodeOwnedLabels() {}

    public static boolean isAllowed(String label) {
        String namespace = label.substring(0, Math.max(0, label.indexOf('/')));
        if (in(namespace, RESTRICTED)) {
            return false;
        }
        boolean kubernetes = in(namespace, "kubernetes.io") || in(namespace, "k8s.io");
        return !kubernetes
                || OF_AGENTS.contains(label)
                || NAMESPACES_OF_AGENTS.stream().anyMatch(agents -> in(namespace, agents));
    }

    private static boolean in(String namespace, String domain) {
        return namespace.equals(domain) || namespace.endsWith("." + domain);
    }
}
