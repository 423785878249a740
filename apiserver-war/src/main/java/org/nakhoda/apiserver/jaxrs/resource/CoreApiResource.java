package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.discovery.DiscoveryEndpoints;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The core API group, whose name is empty. */
@Path("api")
public final class CoreApiResource {
    private final DiscoveryEndpoints discovery;
    private final GroupVersionResource groupVersion;

    public CoreApiResource(DiscoveryEndpoints discovery, GroupVersionResource groupVersion) {
        this.discovery = discovery;
        this.groupVersion = groupVersion;
    }

    @GET
    public ApiResponse versions(@Context ApiRequest request) {
        return discovery.document(request);
    }

    @Path("{version}")
    public GroupVersionResource version() {
        return groupVersion;
    }
}
