package org.nakhoda.apiserver.transport.http;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.RoutingResult;
import org.nakhoda.apiserver.request.StreamedRequestBody;
import org.nakhoda.apiserver.request.UriDecoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates between HTTP engines and the API. Responses are ready to be written (see {@link HttpResponsePreparer}); nothing is thrown. */
public final class HttpToApiAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpToApiAdapter.class);
    private static final byte[] NO_BODY = {};

    /** Any other is rejected before it can reach a proxied server or become a metric's label. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    private final HttpRequestHandler api;

    public HttpToApiAdapter(HttpRequestHandler api) {
        this.api = api;
    }

    /** Whether the body is for another server, and is to be given as a {@link StreamedRequestBody}. */
    public boolean isPassedOn(RequestHead head) {
        return api.segments(path(head)) > 0;
    }

    /** Whether another server decides how long the response takes. Nothing is written to the store for such a request. */
    public boolean waitsForOthers(RequestHead head) {
        List<String> path = path(head);
        return api.remoteResource(path).isPresent() || api.segments(path) > 0;
    }

    /**
     * Whose share of the workers a request that {@link #waitsForOthers} takes: its namespace's, because a team's pod may never respond.
     * The console's ports do not show their namespace and have one share together. Empty for other requests.
     */
    public Optional<String> shareOf(RequestHead head) {
        List<String> path = path(head);
        return !path.isEmpty() && path.get(0).equals("console")
                ? Optional.of("/console")
                : api.remoteResource(path).map(ResourcePath::namespace).filter(namespace -> !namespace.isEmpty());
    }

    /** Empty if the path is invalid, which {@link #answer} reports. */
    private List<String> path(RequestHead head) {
        try {
            return UriDecoder.path(head.uri().path(), api);
        } catch (ApiException invalid) {
            return List.of();
        }
    }

    /** For a request without a body, on a thread that must not block. Empty if it has to go to {@link #answer}. */
    public Optional<ApiResponse> answerAtOnce(RequestHead head) {
        if (!head.method().equals("GET")) {
            return Optional.empty();
        }
        try {
            ApiRequest request = ApiRequestReader.read(head, NO_BODY, null, api);
            return api.handleAtOnce(request)
                    .map(response -> HttpResponsePreparer.of(head, response, auditId(request), false));
        } catch (RuntimeException e) {
            return Optional.of(failed(head, e));
        }
    }

    /** @param upload null unless the request is proxied and has a body */
    public ApiResponse answer(RequestHead head, byte[] body, StreamedRequestBody upload) {
        if (!METHODS.contains(head.method())) {
            return reject(head, ApiErrors.methodNotAllowed());
        }
        try {
            ApiRequest request = ApiRequestReader.read(head, body, upload, api);
            return prepared(head, request, () -> api.handle(request));
        } catch (RuntimeException e) {
            return failed(head, e);
        }
    }

    /** As {@link #answer}, for an engine that can let a request wait for a seat without a thread. */
    public RoutingResult answerOrQueue(RequestHead head, byte[] body, StreamedRequestBody upload) {
        if (!METHODS.contains(head.method())) {
            return new RoutingResult.Handled(reject(head, ApiErrors.methodNotAllowed()));
        }
        try {
            ApiRequest request = ApiRequestReader.read(head, body, upload, api);
            RoutingResult result = api.handleOrQueue(request);
            if (result instanceof RoutingResult.Queued queued) {
                return new RoutingResult.Queued(queued.ticket(), () -> prepared(head, request, queued.resume()));
            }
            return new RoutingResult.Handled(prepared(head, request, ((RoutingResult.Handled) result)::response));
        } catch (RuntimeException e) {
            return new RoutingResult.Handled(failed(head, e));
        }
    }

    private static ApiResponse prepared(RequestHead head, ApiRequest request, Supplier<ApiResponse> response) {
        try {
            return HttpResponsePreparer.of(head, response.get(), auditId(request), true);
        } catch (RuntimeException e) {
            return failed(head, e);
        }
    }

    private static String auditId(ApiRequest request) {
        return request.headers().get(ApiRequestReader.AUDIT_ID);
    }

    private static ApiResponse failed(RequestHead head, RuntimeException failure) {
        if (failure instanceof ApiException invalid) {
            return reject(head, invalid);
        }
        LOG.error("{} {} failed in the HTTP layer", head.method(), head.uri().pathForLog(), failure);
        return reject(head, ApiErrors.internal());
    }

    private static ApiResponse reject(RequestHead head, ApiException error) {
        return HttpResponsePreparer.of(head, ApiResponse.of(error));
    }
}
