package org.nakhoda.node.policy;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Ingress or egress, as seen from the pod that a policy selects. */
enum PolicyDirection {
    INGRESS("Ingress", "daddr", "saddr") {
        @Override
        List<Allowed> allowedBy(NetworkPolicy policy) {
            return policy.getSpec().getIngress().stream()
                    .filter(Objects::nonNull)
                    .map(rule -> new Allowed(rule.getFrom(), rule.getPorts()))
                    .toList();
        }
    },
    EGRESS("Egress", "saddr", "daddr") {
        @Override
        List<Allowed> allowedBy(NetworkPolicy policy) {
            return policy.getSpec().getEgress().stream()
                    .filter(Objects::nonNull)
                    .map(rule -> new Allowed(rule.getTo(), rule.getPorts()))
                    .toList();
        }
    };

    /**
     * A rule of a policy's.
     *
     * @param peers empty for everybody
     * @param ports empty for all ports
     */
    record Allowed(List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> ports) {}

    /** Where a packet has the address of the pod that is isolated. */
    final String ownAddress;

    /** Where it has the other side's. */
    final String peerAddress;

    private final String policyType;

    PolicyDirection(String policyType, String ownAddress, String peerAddress) {
        this.policyType = policyType;
        this.ownAddress = ownAddress;
        this.peerAddress = peerAddress;
    }

    abstract List<Allowed> allowedBy(NetworkPolicy policy);

    /** Whether the pods that a policy selects are isolated in this direction by it. */
    boolean isIsolatedBy(NetworkPolicy policy) {
        List<String> types = policy.getSpec().getPolicyTypes();
        return types.isEmpty()
                ? this == INGRESS || !policy.getSpec().getEgress().isEmpty()
                : types.contains(policyType);
    }

    String lowerCase() {
        return policyType.toLowerCase(Locale.ROOT);
    }
}
