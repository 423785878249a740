package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** API Priority and Fairness: holds a seat while the request is handled, and waits for one for a bounded time. */
final class FlowControlFilter implements RequestFilter, ResponseFilter {
    private final FlowControl flowControl;

    FlowControlFilter(FlowControl flowControl) {
        this.flowControl = flowControl;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        if (state.seat == null) {
            UserInfo caller = state.request.caller();
            state.flow = flowControl.flow(state.request, state.info, caller);
            state.seat = state.flow.enter(state.info, caller);
        }
        return CONTINUE;
    }

    @Override
    public ApiResponse onResponse(RequestState state, ApiResponse response) {
        state.releaseSeat();
        return state.flow == null ? response : response.with(state.flow.headers());
    }
}
