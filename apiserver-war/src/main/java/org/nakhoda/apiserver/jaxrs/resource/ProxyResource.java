package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.OPTIONS;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.function.BiFunction;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;

/** A path that another server serves, with every method and everything below it. */
public final class ProxyResource {
    private final BiFunction<ApiRequest, RequestInfo, ApiResponse> proxy;

    ProxyResource(BiFunction<ApiRequest, RequestInfo, ApiResponse> proxy) {
        this.proxy = proxy;
    }

    @GET
    public ApiResponse get(@Context ApiRequest request, @Context RequestInfo info) {
        return proxy.apply(request, info);
    }

    @HEAD
    public ApiResponse head(@Context ApiRequest request, @Context RequestInfo info) {
        return proxy.apply(request, info);
    }

    @POST
    public ApiResponse post(@Context ApiRequest request, @Context RequestInfo info) {
        return proxy.apply(request, info);
    }

    @PUT
    public ApiResponse put(@Context ApiRequest request, @Context RequestInfo info) {
        return proxy.apply(request, info);
    }

    @PATCH
    public ApiResponse patch(@Context ApiRequest request, @Context RequestInfo info) {
        return proxy.apply(request, info);
    }

    @DELETE
    public ApiResponse delete(@Context ApiRequest request, @Context RequestInfo info) {
        return proxy.apply(request, info);
    }

    @OPTIONS
    public ApiResponse options(@Context ApiRequest request, @Context RequestInfo info) {
        return proxy.apply(request, info);
    }

    @Path("{rest: .+}")
    public ProxyResource below() {
        return this;
    }
}
