package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.monitoring.health.HealthEndpoints;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** Liveness and readiness. */
@Path("{probe: healthz|livez|readyz}")
public final class HealthResource {
    private final HealthEndpoints health;

    public HealthResource(HealthEndpoints health) {
        this.health = health;
    }

    @GET
    public ApiResponse all(@Context ApiRequest request, @PathParam("probe") String probe) {
        return health.all(request, probe);
    }

    @GET
    @Path("{check: .+}")
    public ApiResponse one(@PathParam("probe") String probe, @PathParam("check") String check) {
        return health.one(probe, check);
    }
}
