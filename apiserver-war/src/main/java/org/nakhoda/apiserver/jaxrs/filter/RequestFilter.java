package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiResponse;

/** A JAX-RS request filter that works on the {@link RequestState}. It rejects a request by throwing an {@code ApiException}. */
interface RequestFilter extends ContainerRequestFilter {
    /** The request goes on to the next filter. */
    Optional<Response> CONTINUE = Optional.empty();

    /** @return the response, if the request goes no further */
    Optional<Response> onRequest(RequestState state);

    default boolean appliesTo(RequestState state) {
        return !state.isConsole();
    }

    @Override
    default void filter(ContainerRequestContext context) {
        RequestState state = RequestState.of(context);
        if (appliesTo(state)) {
            try {
                onRequest(state).ifPresent(context::abortWith);
            } catch (StackOverflowError e) {
                // Jersey gives only exceptions from filters to the exception mapper
                throw new IllegalStateException(e);
            }
        }
    }

    static Optional<Response> respond(Optional<ApiResponse> response) {
        return response.map(entity -> Response.ok(entity).build());
    }

    /** Ends the request without handling it. */
    static Optional<Response> withoutResponse() {
        return Optional.of(Response.noContent().build());
    }
}
