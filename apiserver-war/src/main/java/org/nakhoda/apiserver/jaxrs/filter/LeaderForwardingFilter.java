package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.LeaderForwarding;

/** On a follower, forwards writes to the leading master. An in-process client's request is handled here or not at all. */
final class LeaderForwardingFilter implements RequestFilter {
    private final LeaderForwarding forwarding;

    LeaderForwardingFilter(LeaderForwarding forwarding) {
        this.forwarding = forwarding;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        state.forwardable = state.received.caller() == null && state.mode != RequestState.Mode.NON_BLOCKING;
        if (!state.forwardable) {
            return CONTINUE;
        }
        // A request keeps its seat while it is forwarded, which shares the leader fairly. But reads must not wait
        // behind an election.
        if (forwarding.awaitsLeader(state.info)) {
            state.releaseSeat();
        }
        return RequestFilter.respond(forwarding.instead(state.request, state.info));
    }
}
