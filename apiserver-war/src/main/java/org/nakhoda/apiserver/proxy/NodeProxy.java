package org.nakhoda.apiserver.proxy;

import java.util.List;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints.Endpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.db.store.ClusterStore;

/**
 * The way of {@code nodes/[SCHEME:]NAME[:PORT]/proxy/PATH}: the node's agent answers, or whatever listens at another port of the
 * node. The agent alone sees the API server's certificate, and has to have one of the cluster's.
 */
final class NodeProxy {
    private final AgentLocator locator;
    private final AgentDialer dialer;
    private final StreamingHttpProxy relay;
    private final IpAddress ownAddress;

    NodeProxy(ClusterStore store, AgentDialer dialer, StreamingHttpProxy relay, IpAddress ownAddress) {
        this.ownAddress = ownAddress;
        this.locator = new AgentLocator(store);
        this.dialer = dialer;
        this.relay = relay;
    }

    /** @throws ApiException if there is no such node, or it may not be reached at that port */
    ProxyDestination passage(ApiRequest request, String target, List<String> rest) {
        ProxyTargetName wanted = ProxyTargetName.parse(target);
        AgentAddress agent = locator.locate(wanted.name());
        boolean toAgent = wanted.port().isEmpty() || wanted.port().equals(Integer.toString(agent.port()));
        // a cluster whose node-address is loopback has only one machine, and its agent has no other address
        if (!toAgent || !agent.host().equals(ownAddress.toString())) {
            ProxyAddressCheck.require(agent.host());
        }
        if (toAgent) {
            return StreamingHttpProxy.passage(
                    request,
                    dialer.http(agent),
                    dialer.dialer(agent),
                    "https",
                    List.of(new Endpoint(agent.host(), agent.port())),
                    rest);
        }

        Endpoint server = new Endpoint(agent.host(), wanted.portNumber("node"));
        return relay.passage(request, wanted.scheme(), List.of(server), rest);
    }
}
