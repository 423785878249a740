package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.discovery.DiscoveryEndpoints;
import org.nakhoda.apiserver.registry.Registry;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** One version of an API group: its discovery document and its collections. */
public final class GroupVersionResource extends CollectionsResource {
    private final DiscoveryEndpoints discovery;
    private final CollectionsResource watched;

    public GroupVersionResource(DiscoveryEndpoints discovery, Registry registry) {
        super(registry);
        this.discovery = discovery;
        this.watched = new CollectionsResource(registry);
    }

    @GET
    public ApiResponse resources(@Context ApiRequest request) {
        return discovery.document(request);
    }

    /** The deprecated prefix that turns a GET of a collection or an object into a watch. */
    @Path("{watch: watch(?=/)}")
    public CollectionsResource watch() {
        return watched;
    }
}
