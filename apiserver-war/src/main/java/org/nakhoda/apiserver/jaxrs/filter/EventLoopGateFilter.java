package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.console.BrowserCredentialRules;
import org.nakhoda.apiserver.registry.Registry;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** On a thread of Netty's event loop, lets only those requests pass for which no later filter and no handler can block. */
final class EventLoopGateFilter implements RequestFilter {
    private final Registry registry;
    private final FilterServices services;

    EventLoopGateFilter(Registry registry, FilterServices services) {
        this.registry = registry;
        this.services = services;
    }

    @Override
    public boolean appliesTo(RequestState state) {
        return state.mode == RequestState.Mode.NON_BLOCKING;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        ApiRequest request = state.request;
        if (mayBlock(request, state.info)) {
            return RequestFilter.withoutResponse();
        }
        UserInfo caller;
        try {
            caller = AuthenticationFilter.caller(services.authentication(), request);
        } catch (ApiException rejectedAgainLater) {
            return RequestFilter.withoutResponse();
        }
        state.flow = services.flowControl().flow(request, state.info, caller);
        state.seat = state.flow.tryEnter().orElse(null);
        if (state.seat == null) {
            return RequestFilter.withoutResponse();
        }
        // memory was current after the request had arrived; checking that again might block
        state.request = request.ofAnyRevision().withCaller(caller);
        return CONTINUE;
    }

    private boolean mayBlock(ApiRequest request, RequestInfo info) {
        return BrowserCredentialRules.applyTo(request)
                || request.credentials().impersonated() != null
                || !request.parameter("resourceVersion").orElse("0").equals("0")
                || request.query().containsKey("asOf")
                || !registry.isAtHand(info)
                || services.aggregation().serves(info.group(), info.version())
                || services.authentication().mayWait(request.credentials())
                || services.authorizer().mayWait()
                || services.audit().mayBlock(request, info);
    }
}
