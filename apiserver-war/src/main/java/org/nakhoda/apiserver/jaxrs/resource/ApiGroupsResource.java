package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.discovery.DiscoveryEndpoints;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The named API groups: built-in ones, those of custom resources, and aggregated ones. */
@Path("apis")
public final class ApiGroupsResource {
    private final DiscoveryEndpoints discovery;
    private final GroupVersionResource groupVersion;

    public ApiGroupsResource(DiscoveryEndpoints discovery, GroupVersionResource groupVersion) {
        this.discovery = discovery;
        this.groupVersion = groupVersion;
    }

    @GET
    public ApiResponse groups(@Context ApiRequest request) {
        return discovery.document(request);
    }

    @GET
    @Path("{group}")
    public ApiResponse group(@Context ApiRequest request) {
        return discovery.document(request);
    }

    @Path("{group}/{version}")
    public GroupVersionResource version() {
        return groupVersion;
    }
}
