package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.registry.Registry;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.transport.websocket.WebSocketResponses;

/** The objects of one kind, such as {@code /api/v1/namespaces/default/pods}. */
public final class CollectionResource {
    private final Registry registry;
    private final ObjectResource object;

    CollectionResource(Registry registry) {
        this.registry = registry;
        this.object = new ObjectResource(registry);
    }

    @GET
    public ApiResponse listOrWatch(@Context ApiRequest request, @Context RequestInfo info) {
        return info.watch()
                ? WebSocketResponses.ofWatch(request, () -> registry.watch(request, info))
                : registry.list(request, info);
    }

    @POST
    public ApiResponse create(@Context ApiRequest request, @Context RequestInfo info) {
        return registry.create(request, info);
    }

    @DELETE
    public ApiResponse deleteCollection(@Context ApiRequest request, @Context RequestInfo info) {
        return registry.deleteCollection(request, info);
    }

    @Path("{name}")
    public ObjectResource object() {
        return object;
    }
}
