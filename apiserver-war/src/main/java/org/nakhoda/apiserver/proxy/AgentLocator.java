package org.nakhoda.apiserver.proxy;

import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;

/** Finds a node's agent by what its Node says: the InternalIP and the port of {@code status.daemonEndpoints}. */
final class AgentLocator {
    private static final GroupResource NODES = GroupResource.core("nodes");

    private final ClusterStore store;

    AgentLocator(ClusterStore store) {
        this.store = store;
    }

    /**
     * @throws ApiException NOT_FOUND if there is no such node, SERVICE_UNAVAILABLE if it does not say where it listens
     */
    AgentAddress locate(String node) {
        JsonNode status = store.get(new ResourceKey(NODES, "", node))
                .map(object -> Json.parse(object.json()).path("status"))
                .orElseThrow(() -> ApiException.notFound(NODES, node));
        int port = status.path("daemonEndpoints")
                .path("kubeletEndpoint")
                .path("Port")
                .asInt(0);
        for (JsonNode address : status.path("addresses")) {
            // the API does not validate what a node writes here
            Optional<IpAddress> ip = IpAddress.tryParse(address.path("address").asString(""));
            if (address.path("type").asString("").equals("InternalIP")
                    && ip.isPresent()
                    && port > 0
                    && port <= 65_535) {
                return new AgentAddress(node, ip.get().toString(), port);
            }
        }
        throw ApiException.of(
                Reason.SERVICE_UNAVAILABLE,
                "node \"" + node
                        + "\" has not reported its agent's address yet: its status lacks a valid InternalIP or a"
                        + " kubeletEndpoint");
    }
}
