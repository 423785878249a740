package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.monitoring.metrics.ComponentPagesEndpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The master's version and uptime. */
@Path("statusz")
public final class StatuszResource {
    private final ComponentPagesEndpoint pages;

    public StatuszResource(ComponentPagesEndpoint pages) {
        this.pages = pages;
    }

    @GET
    public ApiResponse get(@Context ApiRequest request) {
        return pages.statusz(request);
    }
}
