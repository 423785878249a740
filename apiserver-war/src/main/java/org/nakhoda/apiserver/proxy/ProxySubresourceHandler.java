package org.nakhoda.apiserver.proxy;

import org.nakhoda.api.net.IpAddress;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.db.store.ClusterStore;

/** Requests below {@code proxy} of a pod, of a service or of a node. */
public final class ProxySubresourceHandler {

    private final PodProxy pods;
    private final ServiceProxy services;
    private final NodeProxy nodes;

    /** @param ownAddress this master's {@code node-address} */
    public ProxySubresourceHandler(
            ClusterStore store, AgentDialer dialer, StreamingHttpProxy relay, IpAddress ownAddress) {
        this.pods = new PodProxy(store, relay);
        this.services = new ServiceProxy(store, relay);
        this.nodes = new NodeProxy(store, dialer, relay, ownAddress);
    }

    /**
     * @param target of the subresource {@code proxy}
     * @throws org.nakhoda.api.status.ApiException if there is nothing that the request could be passed on to
     */
    public ProxyDestination passage(ApiRequest request, RequestInfo target) {
        return switch (target.resource()) {
            case "pods" -> pods.passage(request, target.namespace(), target.name(), target.rest());
            case "services" -> services.passage(request, target.namespace(), target.name(), target.rest());
            default -> nodes.passage(request, target.name(), target.rest());
        };
    }
}
