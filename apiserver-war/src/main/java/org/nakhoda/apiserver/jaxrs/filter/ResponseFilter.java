package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import org.nakhoda.apiserver.request.ApiResponse;

/** A JAX-RS response filter that works on the {@link ApiResponse}. It runs even if an earlier request filter has ended the request. */
interface ResponseFilter extends ContainerResponseFilter {
    /** @return the response to send in its place */
    ApiResponse onResponse(RequestState state, ApiResponse response);

    @Override
    default void filter(ContainerRequestContext request, ContainerResponseContext context) {
        if (context.getEntity() instanceof ApiResponse response) {
            ApiResponse filtered = onResponse(RequestState.of(request), response);
            if (filtered != response) {
                context.setEntity(filtered);
            }
        }
    }
}
