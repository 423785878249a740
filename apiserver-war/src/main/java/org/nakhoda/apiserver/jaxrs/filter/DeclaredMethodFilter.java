package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.NotAllowedException;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.glassfish.jersey.server.model.ResourceMethod;

/** Rejects the methods that JAX-RS would serve although no resource declares them: OPTIONS, and in the console HEAD, whose GET may log a user in. */
final class DeclaredMethodFilter implements RequestFilter {
    @Override
    public boolean appliesTo(RequestState state) {
        return true;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        ResourceMethod method = state.resourceMethod();
        if (method != null
                && (method.isExtended()
                        || (state.isConsole() && !method.getHttpMethod().equals(state.request.method())))) {
            throw new NotAllowedException(
                    Response.status(Response.Status.METHOD_NOT_ALLOWED).build());
        }
        return CONTINUE;
    }
}
