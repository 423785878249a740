package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.extension.aggregation.AggregatedApiProxy;

/** The aggregation layer: proxies every request for the group version of an extension API server, whatever its method and the rest of its path. */
final class AggregationFilter implements RequestFilter {
    private final AggregatedApiProxy aggregation;

    AggregationFilter(AggregatedApiProxy aggregation) {
        this.aggregation = aggregation;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        String version = state.pathParameter("version");
        String group = state.info.resourceRequest() ? state.info.group() : state.pathParameter("group");
        return version == null || group == null
                ? CONTINUE
                : RequestFilter.respond(aggregation.proxy(state.request, state.info, group, version));
    }
}
