package org.nakhoda.apiserver.bootstrap;

import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The API, called with {@link ApiRequest#caller()} set. Refusals come back as responses. */
@FunctionalInterface
public interface InternalApi {
    ApiResponse call(ApiRequest request);
}
