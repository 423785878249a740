package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.console.view.ViewEndpoints;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The console's views, such as table rows and search results, limited to what the caller may list. */
@Path("nakhoda/views")
public final class ViewsResource {
    private final ViewEndpoints views;

    public ViewsResource(ViewEndpoints views) {
        this.views = views;
    }

    @GET
    @Path("{view}")
    public ApiResponse get(@Context ApiRequest request, @PathParam("view") String view) {
        return views.view(request, view);
    }
}
