package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.registry.Registry;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.transport.websocket.WebSocketResponses;

/** One object, such as {@code /apis/apps/v1/namespaces/default/deployments/web}. */
public final class ObjectResource {
    private final Registry registry;
    private final ProxyResource proxy;
    private final SubresourceResource subresource;

    ObjectResource(Registry registry) {
        this.registry = registry;
        this.proxy = new ProxyResource(registry::subresource);
        this.subresource = new SubresourceResource(registry);
    }

    @GET
    public ApiResponse get(@Context ApiRequest request, @Context RequestInfo info) {
        return info.watch()
                ? WebSocketResponses.ofWatch(request, () -> registry.watch(request, info))
                : registry.get(request, info);
    }

    @PUT
    public ApiResponse update(@Context ApiRequest request, @Context RequestInfo info) {
        return registry.update(request, info);
    }

    /** JSON patch, merge patch, strategic merge patch or server-side apply, by the content type. */
    @PATCH
    public ApiResponse patch(@Context ApiRequest request, @Context RequestInfo info) {
        return registry.patch(request, info);
    }

    @DELETE
    public ApiResponse delete(@Context ApiRequest request, @Context RequestInfo info) {
        return registry.delete(request, info);
    }

    /** Of a node, a pod or a service. */
    @Path("{subresource: proxy}")
    public ProxyResource proxy() {
        return proxy;
    }

    @Path("{subresource}")
    public SubresourceResource subresource() {
        return subresource;
    }
}
