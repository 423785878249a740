package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.FlowControl;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** API Priority and Fairness: holds a seat while the request is handled, and waits for one unless {@link FlowControlQueueFilter} has done that. */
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
            state.seat = state.flow.enter(state.info, caller, waiter(state));
        }
        state.admitted = true;
        return CONTINUE;
    }

    private static FlowControl.Waiter waiter(RequestState state) {
        if (state.mode == RequestState.Mode.FORWARDED) {
            return FlowControl.Waiter.FORWARDED;
        }
        UserInfo inProcess = state.received.caller();
        return inProcess != null && isComponent(inProcess.name())
                ? FlowControl.Waiter.COMPONENT
                : FlowControl.Waiter.CLIENT;
    }

    private static boolean isComponent(String user) {
        return user.equals("system:kube-scheduler")
                || user.equals("system:kube-controller-manager")
                || user.startsWith("system:serviceaccount:kube-system:");
    }

    @Override
    public ApiResponse onResponse(RequestState state, ApiResponse response) {
        state.releaseSeat();
        return state.flow == null ? response : response.with(state.flow.headers());
    }
}
