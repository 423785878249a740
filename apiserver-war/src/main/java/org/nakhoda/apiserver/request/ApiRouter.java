package org.nakhoda.apiserver.request;

import java.util.List;
import java.util.Optional;

/**
 * The JAX-RS application, as the rest of the server sees it. Every request enters here: from Netty, from the servlet container, from
 * in-process clients and from other masters. {@link #handle} blocks while a write waits for its commit.
 */
public interface ApiRouter extends ApiHandler {
    /** For a request that another master has forwarded. That master has applied the rules for browsers already. */
    ApiResponse handleForwarded(ApiRequest request);

    /**
     * Serves a GET of one small object if that needs no wait: for a revision, a leader, a seat or a disk.
     *
     * @return empty for any other request, which was then neither handled, counted nor audited
     */
    Optional<ApiResponse> handleAtOnce(ApiRequest request);

    /** As {@link #handle}, but returns instead of blocking if the request has to wait for a seat. */
    RoutingResult handleOrQueue(ApiRequest request);

    /** Matches a path against the resources' templates, and handles nothing. Empty if it is not about a resource. */
    Optional<ResourcePath> match(List<String> path);

    default RequestInfo describe(ApiRequest request) {
        return RequestInfo.of(request, match(request.path()));
    }
}
