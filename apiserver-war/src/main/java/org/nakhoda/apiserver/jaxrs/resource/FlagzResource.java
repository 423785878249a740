package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.monitoring.metrics.ComponentPagesEndpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The master's settings. */
@Path("flagz")
public final class FlagzResource {
    private final ComponentPagesEndpoint pages;

    public FlagzResource(ComponentPagesEndpoint pages) {
        this.pages = pages;
    }

    @GET
    public ApiResponse get(@Context ApiRequest request) {
        return pages.flagz(request);
    }
}
