package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.request.ApiResponse;

/** The master's metrics in Prometheus' text format. */
@Path("metrics")
public final class MetricsResource {
    private final MetricsEndpoint metrics;

    public MetricsResource(MetricsEndpoint metrics) {
        this.metrics = metrics;
    }

    @GET
    public ApiResponse scrape() {
        return metrics.scrape();
    }
}
