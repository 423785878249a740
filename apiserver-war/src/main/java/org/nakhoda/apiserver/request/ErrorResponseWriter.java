package org.nakhoda.apiserver.request;

import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiResponse.Body;

/** Writes an error in a format that the client accepts, or else in a default one. */
@FunctionalInterface
public interface ErrorResponseWriter {
    Body of(ApiRequest request, ApiException refusal);
}
