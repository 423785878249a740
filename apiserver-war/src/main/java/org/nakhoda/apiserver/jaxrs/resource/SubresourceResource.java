package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.registry.Registry;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.transport.websocket.WebSocketResponses;

/** A subresource of an object. The kind's declaration in the catalogue says which ones it has, and with which verbs. */
public final class SubresourceResource {
    private final Registry registry;

    SubresourceResource(Registry registry) {
        this.registry = registry;
    }

    /** Such as {@code status}, {@code scale} and {@code log}, and {@code exec} over a WebSocket. */
    @GET
    public ApiResponse get(@Context ApiRequest request, @Context RequestInfo info) {
        return info.subresource().equals("log")
                ? WebSocketResponses.ofLog(request, () -> registry.subresource(request, info))
                : registry.subresource(request, info);
    }

    /** Such as {@code binding}, {@code eviction} and {@code token}, and {@code exec}, {@code attach} and {@code portforward} over SPDY. */
    @POST
    public ApiResponse create(@Context ApiRequest request, @Context RequestInfo info) {
        return registry.subresource(request, info);
    }

    /** Such as {@code status}, {@code scale}, {@code resize}, {@code approval} and {@code finalize}. */
    @PUT
    public ApiResponse update(@Context ApiRequest request, @Context RequestInfo info) {
        return registry.subresource(request, info);
    }

    @PATCH
    public ApiResponse patch(@Context ApiRequest request, @Context RequestInfo info) {
        return registry.subresource(request, info);
    }
}
