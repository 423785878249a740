package org.nakhoda.apiserver.jaxrs;

import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.NotAllowedException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.jaxrs.filter.FilterChain;
import org.nakhoda.apiserver.jaxrs.filter.RequestState;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ErrorResponses;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.ResourceServices;
import org.nakhoda.db.store.StoreException;

/** Turns every exception, from routing, a filter or a resource, into a response with a Kubernetes {@code Status}. */
final class StatusExceptionMapper implements ExceptionMapper<Throwable> {
    private final Supplier<RequestState> currentRequest;
    private final FilterChain filters;
    private final ResourceServices endpoints;
    private final FilterServices services;

    StatusExceptionMapper(
            Supplier<RequestState> currentRequest,
            FilterChain filters,
            ResourceServices endpoints,
            FilterServices services) {
        this.currentRequest = currentRequest;
        this.filters = filters;
        this.endpoints = endpoints;
        this.services = services;
    }

    @Override
    public Response toResponse(Throwable failure) {
        RequestState state = currentRequest.get();
        try {
            if (failure instanceof ClientErrorException unrouted) {
                // Jersey runs no request filter when routing fails. In Kubernetes such a request is authenticated,
                // audited and authorized first.
                Optional<Response> early = state.info() == null ? filters.filter(state) : Optional.empty();
                return early.orElseGet(() -> status(routingError(unrouted, state), state));
            }
            state.releaseSeat();
            if (failure instanceof StoreException store && state.mayStillBeForwarded()) {
                // this master may have lost its leadership during the write
                Optional<ApiResponse> fromLeader = services.forwarding().after(store, state.request(), state.info());
                if (fromLeader.isPresent()) {
                    return Response.ok(fromLeader.get()).build();
                }
            }
            return status(failure, state);
        } catch (RuntimeException | StackOverflowError second) {
            return status(second, state);
        }
    }

    private ApiException routingError(ClientErrorException unrouted, RequestState state) {
        if (state.info().resourceRequest()) {
            return endpoints.registry().unrouted(state.info());
        }
        return unrouted instanceof NotAllowedException && !endpoints.discovery().isMissing(state.request())
                ? ApiErrors.methodNotAllowed()
                : ApiErrors.noSuchPath();
    }

    private Response status(Throwable failure, RequestState state) {
        ApiException error = ErrorResponses.translate(failure, state.request());
        ApiResponse response = state.hasEnteredApi()
                ? ErrorResponses.negotiated(error, state.request(), services.errors())
                : ErrorResponses.json(error);
        if (error.reason() == Reason.METHOD_NOT_ALLOWED) {
            response = response.with(Map.of("Allow", String.join(", ", allowedMethods(state))));
        }
        return Response.ok(response).build();
    }

    private List<String> allowedMethods(RequestState state) {
        if (state.isConsole()) {
            return state.declaredMethods();
        }
        return state.info().resourceRequest() ? endpoints.registry().methods(state.info()) : List.of("GET", "HEAD");
    }
}
