package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Audit;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.request.StreamEndObserver;

/** Starts a request's audit trail, unless the master that forwarded it has one, and records the response and the end of a stream. */
final class AuditFilter implements RequestFilter, ResponseFilter {
    private final Audit audit;

    AuditFilter(Audit audit) {
        this.audit = audit;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        if (state.request.audit() == AuditTrail.NONE) {
            state.request = state.request.withAudit(audit.begin(state.request, state.info));
        }
        return CONTINUE;
    }

    @Override
    public ApiResponse onResponse(RequestState state, ApiResponse response) {
        AuditTrail trail = state.request.audit();
        if (trail == AuditTrail.NONE) {
            return response;
        }
        ApiResponse recorded = trail.answered(response);
        return StreamEndObserver.of(recorded.body(), trail::ended)
                .map(body -> new ApiResponse(recorded.status(), recorded.headers(), body))
                .orElse(recorded);
    }
}
