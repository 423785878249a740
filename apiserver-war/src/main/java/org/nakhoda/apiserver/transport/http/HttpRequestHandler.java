package org.nakhoda.apiserver.transport.http;

import java.util.List;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.ProxiedPathMatcher;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.RoutingResult;

/** Handles the requests that an HTTP engine has read, and tells the engine beforehand which of them another server serves. */
public interface HttpRequestHandler extends ApiHandler, ProxiedPathMatcher {
    /** See {@link ApiRouter#handleAtOnce}. */
    Optional<ApiResponse> handleAtOnce(ApiRequest request);

    /** See {@link ApiRouter#handleOrQueue}. */
    default RoutingResult handleOrQueue(ApiRequest request) {
        return new RoutingResult.Handled(handle(request));
    }

    /** The path's parts, if a node, a pod, a service or an extension API server serves it. */
    Optional<ResourcePath> remoteResource(List<String> path);
}
