package org.nakhoda.node.proxy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.node.firewall.Protocol;

/**
 * One port of a Service, for one family of addresses, and where it leads.
 *
 * @param id namespace/name:port, unique in the cluster and stable
 * @param clusterAddress the service's own everywhere
 * @param outside how it is reached from outside
 * @param affinity how long a client stays with an endpoint; empty without session affinity
 * @param internalLocal internalTrafficPolicy Local: from inside, only endpoints of this node
 * @param endpoints all that are known, in a stable order
 */
record ServicePort(
        String id,
        Protocol protocol,
        int port,
        IpAddress clusterAddress,
        ExternalAccess outside,
        Optional<Duration> affinity,
        boolean internalLocal,
        List<Endpoint> endpoints) {

    /**
     * @param addresses external IPs
     * @param balancers addresses of load balancers that hand packets on as they are
     * @param sources who may use {@code balancers}; absent: everybody, an empty list: nobody
     * @param nodePort 0 if there is none
     * @param local externalTrafficPolicy Local: only endpoints of this node, which see the client's address
     */
    record ExternalAccess(
            List<IpAddress> addresses,
            List<IpAddress> balancers,
            Optional<List<IpPrefix>> sources,
            int nodePort,
            boolean local) {
        static final ExternalAccess NONE = new ExternalAccess(List.of(), List.of(), Optional.empty(), 0, false);

        boolean exists() {
            return nodePort != 0 || !addresses.isEmpty() || !balancers.isEmpty();
        }
    }
}
