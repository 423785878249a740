package org.nakhoda.apiserver.proxy;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints.Endpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;

/**
 * The way of {@code services/[SCHEME:]NAME[:PORT]/proxy/PATH}: one of the service's ready endpoints answers, at PATH. PORT is the
 * number or the name of one of the service's ports. As in Kubernetes, only endpoints that are pods of the service's namespace count: the
 * API server's connections are not subject to the caller's network policies.
 */
final class ServiceProxy {
    private static final GroupResource PODS = GroupResource.core("pods");

    private final ClusterStore store;
    private final ServiceEndpoints services;
    private final StreamingHttpProxy relay;

    ServiceProxy(ClusterStore store, StreamingHttpProxy relay) {
        this.store = store;
        this.services = new ServiceEndpoints(store);
        this.relay = relay;
    }

    /** @throws ApiException NOT_FOUND without such a service, SERVICE_UNAVAILABLE without an endpoint for the port */
    ProxyDestination passage(ApiRequest request, String namespace, String target, List<String> rest) {
        ProxyTargetName wanted = ProxyTargetName.parse(target);
        List<Endpoint> endpoints = services
                .matching(
                        namespace,
                        wanted.name(),
                        wanted.port(),
                        (address, reference) -> isPod(namespace, address, reference))
                .stream()
                .map(endpoint -> new Endpoint(
                        ProxyAddressCheck.require(endpoint.address()).toString(), endpoint.port()))
                .toList();
        return relay.passage(request, wanted.scheme(), endpoints, rest);
    }

    private boolean isPod(String namespace, String address, JsonNode reference) {
        Optional<IpAddress> wanted = IpAddress.tryParse(address);
        return wanted.isPresent()
                && reference.path("namespace").asString("").equals(namespace)
                && store.get(new ResourceKey(
                                PODS, namespace, reference.path("name").asString("")))
                        .map(pod -> Json.parse(pod.json()))
                        .filter(pod -> !PodProxy.hasCompleted(pod))
                        .filter(pod -> pod.path("status")
                                .path("podIPs")
                                .valueStream()
                                .anyMatch(
                                        own -> IpAddress.tryParse(own.path("ip").asString(""))
                                                .equals(wanted)))
                        .isPresent();
    }
}
