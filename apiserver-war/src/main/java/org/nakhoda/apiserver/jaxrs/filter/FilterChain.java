package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.glassfish.jersey.server.ResourceConfig;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.ResourceServices;

/** The filters in their order, as in kube-apiserver's handler chain. Responses pass them in reverse. */
public final class FilterChain {
    private final List<Object> filters;

    public FilterChain(ResourceServices endpoints, FilterServices services) {
        this.filters = List.of(
                new RequestInfoFilter(),
                new EventLoopGateFilter(endpoints.registry(), services),
                new FlowControlQueueFilter(services),
                new RevokedCertificateStreamFilter(services.revocations(), services.certificateStreams()),
                new BrowserSessionFilter(endpoints.console().browsers()),
                new MetricsFilter(services.observer()),
                new AuditFilter(services.audit()),
                new AuthenticationFilter(services.authentication()),
                new ImpersonationFilter(services.authorizer()),
                new FlowControlResumeFilter(),
                new LeaderForwardingFilter(services.forwarding()),
                new FlowControlFilter(services.flowControl()),
                new AuthorizationFilter(services.authorizer()),
                new AggregationFilter(services.aggregation()),
                new DeclaredMethodFilter(),
                new TimeoutParameterFilter());
    }

    public void registerWith(ResourceConfig application) {
        // the last to see a response; without an entity, Jersey has nothing to serialize
        application.register(new HandOver(), 1);
        for (int i = 0; i < filters.size(); i++) {
            application.register(filters.get(i), i + 2);
        }
    }

    /** Runs the request filters where Jersey does not. Empty if none of them has ended the request. */
    public Optional<Response> filter(RequestState state) {
        for (Object each : filters) {
            if (each instanceof RequestFilter filter && filter.appliesTo(state)) {
                Optional<Response> response = filter.onRequest(state);
                if (response.isPresent()) {
                    return response;
                }
            }
        }
        return Optional.empty();
    }

    /** Hands the response to the router's caller. */
    private static final class HandOver implements ResponseFilter {
        @Override
        public ApiResponse onResponse(RequestState state, ApiResponse response) {
            state.complete(response);
            return null;
        }
    }
}
