package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.ForbiddenMessage;

/** Rejects a request with 403 unless an authorizer allows it. */
final class AuthorizationFilter implements RequestFilter {
    private final Authorizer authorizer;

    AuthorizationFilter(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        ForbiddenMessage.unlessAllowed(
                state.request.audit().ofRequest(authorizer), state.info.attributes(state.request));
        return CONTINUE;
    }
}
