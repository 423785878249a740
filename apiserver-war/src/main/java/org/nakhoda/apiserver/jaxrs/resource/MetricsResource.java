package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.monitoring.health.HealthEndpoints;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The master's metrics, for Prometheus. */
@Path("metrics")
public final class MetricsResource {
    private final MetricsEndpoint metrics;
    private final HealthEndpoints health;

    public MetricsResource(MetricsEndpoint metrics, HealthEndpoints health) {
        this.health = health;
        this.metrics = metrics;
    }

    @GET
    public ApiResponse scrape(@Context ApiRequest request) {
        return metrics.scrape(request);
    }

    @GET
    @Path("slis")
    public ApiResponse serviceLevelIndicators() {
        return health.metrics();
    }
}
