package org.nakhoda.node.proxy;

import java.util.List;
import java.util.Set;
import org.nakhoda.api.net.IpAddress;

/**
 * A place that answers for a service port.
 *
 * @param local on this node
 * @param leaving terminating, and still serving
 * @param silent its node does not answer this one at the moment
 * @param zones and {@code nodes}: whom the EndpointSlice's hints mean it for
 */
public record Endpoint(
        IpAddress address,
        int port,
        boolean local,
        boolean ready,
        boolean leaving,
        boolean silent,
        Set<String> zones,
        Set<String> nodes) {

    public Endpoint {
        zones = Set.copyOf(zones);
        nodes = Set.copyOf(nodes);
    }

    /** One whose node answers. */
    public Endpoint(
            IpAddress address,
            int port,
            boolean local,
            boolean ready,
            boolean leaving,
            Set<String> zones,
            Set<String> nodes) {
        this(address, port, local, ready, leaving, false, zones, nodes);
    }

    Endpoint at(int newPort) {
        return new Endpoint(address, newPort, local, ready, leaving, silent, zones, nodes);
    }

    /** Whether a flow that goes there may go on. */
    boolean serving() {
        return ready || leaving;
    }

    /** Those whose nodes answer; all of them if there is none such, for then it may be this node that is not heard. */
    static List<Endpoint> answering(List<Endpoint> endpoints) {
        List<Endpoint> answering =
                endpoints.stream().filter(endpoint -> !endpoint.silent).toList();
        return answering.isEmpty() ? endpoints : answering;
    }
}
