package org.nakhoda.apiserver.transport.http;

import java.util.Optional;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ProxiedPathMatcher;

/** Handles the requests that an HTTP engine has read. */
public interface HttpRequestHandler extends ApiHandler, ProxiedPathMatcher {
    /** The answer, if it is small and there without any waiting; else empty, and nothing was done. */
    Optional<ApiResponse> handleAtOnce(ApiRequest request);
}
