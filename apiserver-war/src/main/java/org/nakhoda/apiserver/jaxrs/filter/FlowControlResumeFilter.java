package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;

/** Gives a request that was queued its seat, or its 429. This comes after authentication, so that a rejection is counted and audited. */
final class FlowControlResumeFilter implements RequestFilter {
    @Override
    public boolean appliesTo(RequestState state) {
        return state.ticket != null;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        state.seat = state.ticket.redeem();
        return CONTINUE;
    }
}
