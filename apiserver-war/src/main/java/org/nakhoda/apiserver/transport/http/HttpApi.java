package org.nakhoda.apiserver.transport.http;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.StreamedRequestBody;
import org.nakhoda.apiserver.request.UriDecoder;

/** The JAX-RS application behind Jersey's own handler, as HTTP engines call it. Answers are {@link HttpResponsePreparer}'s; nothing is thrown. */
public final class HttpApi implements AutoCloseable {

    private static final byte[] NO_BODY = {};

    private final HttpRequestHandler api;
    private final JaxRsDispatcher dispatcher;

    /** @param dispatcher is closed with this */
    public HttpApi(HttpRequestHandler api, JaxRsDispatcher dispatcher) {
        this.api = api;
        this.dispatcher = dispatcher;
        // a handler that cannot work says so here, where it is made again, and not to every client
        answerAtOnce(new RequestHead("GET", RequestUri.of("/"), List.of(), null, ""));
    }

    /** Whether the body is another server's matter, and is to be given as an {@link StreamedRequestBody}. */
    public boolean isPassedOn(RequestHead head) {
        return api.segments(path(head)) > 0;
    }

    /** Whether it is up to another server how long the answer takes. Nothing is written to the store for such a request. */
    public boolean waitsForOthers(RequestHead head) {
        List<String> path = path(head);
        return api.segments(path) > 0
                || ResourcePath.parse(path).filter(ResourcePath::isPodStream).isPresent();
    }

    /**
     * Whose share of the workers a request that {@link #waitsForOthers} takes: its namespace's, because a team's pod may never respond.
     * The console's ports do not show their namespace and have one share together. Empty for other requests.
     */
    public Optional<String> shareOf(RequestHead head) {
        List<String> path = path(head);
        return !path.isEmpty() && path.get(0).equals("console")
                ? Optional.of("/console")
                : ResourcePath.parse(path).map(ResourcePath::namespace).filter(namespace -> !namespace.isEmpty());
    }

    /** Empty if the path is invalid, which {@link #answer} reports. */
    private List<String> path(RequestHead head) {
        try {
            return UriDecoder.path(head.uri().path(), api);
        } catch (ApiException invalid) {
            return List.of();
        }
    }

    /** For a request without a body, on a thread that must not wait. Empty if it has to go to {@link #answer}. */
    public Optional<ApiResponse> answerAtOnce(RequestHead head) {
        return head.method().equals("GET")
                ? visit(new RequestInvocation(api, head, NO_BODY, null, false))
                : Optional.empty();
    }

    /** @param upload null unless the request is passed on and has a body */
    public ApiResponse answer(RequestHead head, byte[] body, StreamedRequestBody upload) {
        return visit(new RequestInvocation(api, head, body, upload, true)).orElseThrow();
    }

    private Optional<ApiResponse> visit(RequestInvocation visit) {
        dispatcher.dispatch(visit);
        return visit.answer();
    }

    @Override
    public void close() {
        dispatcher.close();
    }
}
