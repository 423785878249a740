package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.registry.history.HistoryEndpoints;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The cluster's history: what changed, and how an object differs between two points in time. */
@Path("nakhoda/history")
public final class HistoryResource {
    private final HistoryEndpoints history;

    public HistoryResource(HistoryEndpoints history) {
        this.history = history;
    }

    @GET
    @Path("changes")
    public ApiResponse changes(@Context ApiRequest request) {
        return history.changes(request);
    }

    @GET
    @Path("difference")
    public ApiResponse difference(@Context ApiRequest request) {
        return history.difference(request);
    }
}
