package org.nakhoda.apiserver.http;

import java.util.Optional;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.PassedOn;

/** What stands behind HTTP. */
public interface Api extends ApiHandler, PassedOn {
    /** The answer, if it is small and there without any waiting; else empty, and nothing was done. */
    Optional<ApiResponse> handleAtOnce(ApiRequest request);
}
