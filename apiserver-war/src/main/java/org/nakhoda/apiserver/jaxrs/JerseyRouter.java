package org.nakhoda.apiserver.jaxrs;

import jakarta.ws.rs.core.Response;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.glassfish.jersey.internal.MapPropertiesDelegate;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ContainerResponse;
import org.glassfish.jersey.server.spi.ContainerResponseWriter;
import org.nakhoda.apiserver.jaxrs.filter.CanonicalRoutingPath;
import org.nakhoda.apiserver.jaxrs.filter.RequestState;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.ErrorResponses;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.RoutingResult;
import org.nakhoda.apiserver.request.UriDecoder;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.ResourceServices;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;

/** Runs a request through Jersey on the calling thread. Reentrant: a handler may send requests of its own. */
final class JerseyRouter implements ApiRouter {
    /** A path through each sub-resource class. */
    private static final List<String> SUB_RESOURCES =
            List.of("/api/v1/watch/pods/name/status", "/api/v1/nodes/name/proxy", "/openapi/v3/api/v1");

    private final ApplicationHandler jersey;

    JerseyRouter(ResourceServices endpoints, FilterServices services) {
        this.jersey = new ApplicationHandler(new ApiApplication(endpoints, services, this::currentRequest));
        // Jersey builds a sub-resource's model at its first use, and may then need the context class loader that it has
        // now
        SUB_RESOURCES.forEach(path -> match(UriDecoder.path(path)));
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        return route(request, RequestState.Mode.BLOCKING).response().orElseThrow();
    }

    @Override
    public ApiResponse handleForwarded(ApiRequest request) {
        return route(request, RequestState.Mode.FORWARDED).response().orElseThrow();
    }

    @Override
    public Optional<ApiResponse> handleAtOnce(ApiRequest request) {
        return route(request, RequestState.Mode.NON_BLOCKING).response();
    }

    @Override
    public RoutingResult handleOrQueue(ApiRequest request) {
        RequestState first = route(request, RequestState.Mode.QUEUEING);
        return first.queuePlace()
                .<RoutingResult>map(place -> new RoutingResult.Queued(place.ticket(), () -> resume(request, place)))
                .orElseGet(() -> new RoutingResult.Handled(first.response().orElseThrow()));
    }

    /** Routes the request again, so that its credentials are checked as they are after the wait. */
    private ApiResponse resume(ApiRequest request, RequestState.QueuePlace queued) {
        try {
            return route(request, RequestState.Mode.BLOCKING, state -> state.resume(queued))
                    .response()
                    .orElseThrow();
        } finally {
            queued.ticket().cancel();
        }
    }

    @Override
    public Optional<ResourcePath> match(List<String> path) {
        ApiRequest request =
                new ApiRequest("GET", path, Map.of(), Map.of(), new byte[0], new Credentials(null, null), null);
        return route(request, RequestState.Mode.MATCH_ONLY).resourcePath();
    }

    private RequestState route(ApiRequest request, RequestState.Mode mode) {
        return route(request, mode, state -> {});
    }

    private RequestState route(ApiRequest request, RequestState.Mode mode, Consumer<RequestState> prepare) {
        ContainerRequest container = new ContainerRequest(
                null,
                CanonicalRoutingPath.uri(request.path()),
                request.method(),
                null,
                new MapPropertiesDelegate(),
                jersey.getConfiguration());
        RequestState state = RequestState.attach(container, request, mode);
        prepare.accept(state);
        container.setWriter(new FailureWriter(state));
        try {
            jersey.handle(container);
        } finally {
            state.releaseSeat();
        }
        return state;
    }

    private RequestState currentRequest() {
        return RequestState.of(jersey.getInjectionManager().getInstance(ContainerRequest.class));
    }

    void shutDown() {
        jersey.onShutdown(null);
    }

    /** Jersey has nothing to write: the last filter hands the response to the caller. Only what no mapper has handled arrives here. */
    private record FailureWriter(RequestState state) implements ContainerResponseWriter {
        @Override
        public OutputStream writeResponseStatusAndHeaders(long length, ContainerResponse response) {
            if (response.getStatus() == Response.Status.INTERNAL_SERVER_ERROR.getStatusCode()) {
                state.complete(ApiResponse.of(ApiErrors.internal()));
            }
            return OutputStream.nullOutputStream();
        }

        @Override
        public void failure(Throwable failure) {
            state.complete(ErrorResponses.json(ErrorResponses.translate(failure, state.request())));
        }

        @Override
        public boolean suspend(long timeout, TimeUnit unit, TimeoutHandler handler) {
            return false;
        }

        @Override
        public void setSuspendTimeout(long timeout, TimeUnit unit) {
            throw new IllegalStateException("no request is suspended");
        }

        @Override
        public void commit() {}

        @Override
        public boolean enableResponseBuffering() {
            return false;
        }
    }
}
