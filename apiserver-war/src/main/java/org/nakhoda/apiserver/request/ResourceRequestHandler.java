package org.nakhoda.apiserver.request;

import java.util.List;

/** Handles requests for resources, after authentication and authorization. */
public interface ResourceRequestHandler {
    /**
     * @throws org.nakhoda.api.status.ApiException if the request is refused
     */
    ApiResponse handle(ApiRequest request, RequestInfo target);

    /** Whether this is a read of one small object whose newest state is in memory at this moment. Never waits. */
    boolean isAtHand(RequestInfo target);

    /** The HTTP methods that a resource's path serves; empty if it is none. */
    List<String> methods(RequestInfo target);
}
