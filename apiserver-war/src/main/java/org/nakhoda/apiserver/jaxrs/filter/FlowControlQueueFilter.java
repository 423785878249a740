package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.console.BrowserCredentialRules;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.security.authn.UserInfo;

/**
 * Takes a request's seat early, or ends its first pass with a place in a queue, so that it holds no thread while it waits. Requests whose
 * caller is known only after later filters, such as a browser's, wait in {@link FlowControlFilter} instead.
 */
final class FlowControlQueueFilter implements RequestFilter {
    private final FilterServices services;

    FlowControlQueueFilter(FilterServices services) {
        this.services = services;
    }

    @Override
    public boolean appliesTo(RequestState state) {
        return state.mode == RequestState.Mode.QUEUEING
                && !state.isConsole()
                && !BrowserCredentialRules.applyTo(state.request)
                && state.request.credentials().impersonated() == null
                // an identity provider's delay belongs in the request's metrics and audit trail
                && !services.authentication().mayWait(state.request.credentials());
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        UserInfo caller;
        try {
            caller = AuthenticationFilter.caller(services.authentication(), state.request);
        } catch (ApiException rejectedAgainLater) {
            return CONTINUE;
        }
        state.request = state.request.withCaller(caller);
        state.flow = services.flowControl().flow(state.request, state.info, caller);
        state.seat = state.flow.tryEnter().orElse(null);
        if (state.seat != null) {
            return CONTINUE;
        }
        state.ticket = state.flow.enqueue(state.info, caller);
        return RequestFilter.withoutResponse();
    }
}
