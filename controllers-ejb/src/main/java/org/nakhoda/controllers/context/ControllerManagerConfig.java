package org.nakhoda.controllers.context;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.net.IpRange;

/**
 * What the controllers must know about the cluster and cannot learn from its API.
 *
 * @param nodeCidrs how pods' addresses are divided among nodes; empty if something else does that
 * @param certificateAuthority the cluster's CA in PEM, which every namespace gets a copy of; empty to publish none
 * @param signer the same CA with its key, which only the API server's process has; empty to sign no certificates here
 * @param balancers where LoadBalancer services have their addresses from; empty if others give them
 */
public record ControllerManagerConfig(
        Optional<NodeCidrs> nodeCidrs,
        Optional<String> certificateAuthority,
        Optional<ClusterCa> signer,
        Optional<LoadBalancerConfig> balancers) {
    /**
     * @param cluster the addresses of all pods: a network of each family that they have
     * @param ipv4PrefixLength of each node's part
     * @param ipv6PrefixLength of each node's part
     */
    public record NodeCidrs(List<IpRange> cluster, int ipv4PrefixLength, int ipv6PrefixLength) {
        public NodeCidrs {
            cluster = List.copyOf(cluster);
        }

        public int prefixLength(IpRange.Family family) {
            return family == IpRange.Family.IPV4 ? ipv4PrefixLength : ipv6PrefixLength;
        }
    }

    /**
     * @param pool empty: the nodes' own addresses
     * @param ownPorts TCP ports of the nodes themselves, which no service may take: those of the cluster, and SSH
     */
    public record LoadBalancerConfig(List<IpRange> pool, Set<Integer> ownPorts) {
        public LoadBalancerConfig {
            pool = List.copyOf(pool);
            ownPorts = Set.copyOf(ownPorts);
        }
    }

    /** Of a cluster in which LoadBalancer services get no address. */
    public ControllerManagerConfig(
            Optional<NodeCidrs> nodeCidrs, Optional<String> certificateAuthority, Optional<ClusterCa> signer) {
        this(nodeCidrs, certificateAuthority, signer, Optional.empty());
    }

    public ControllerManagerConfig {
        Objects.requireNonNull(nodeCidrs, "nodeCidrs");
        Objects.requireNonNull(certificateAuthority, "certificateAuthority");
        Objects.requireNonNull(signer, "signer");
        Objects.requireNonNull(balancers, "balancers");
    }
}
