package org.nakhoda.apiserver.request;

import java.util.Map;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.db.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a failure into a response with a Kubernetes {@code Status}. */
public final class ErrorResponses {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorResponses.class);

    private ErrorResponses() {}

    /** What the client is told. An unexpected failure is logged and audited here, and the client learns nothing of it. */
    public static ApiException translate(Throwable failure, ApiRequest request) {
        if (failure instanceof ApiException error) {
            return error;
        }
        if (failure instanceof StoreException store) {
            return ApiErrors.of(store);
        }
        String path = new RequestUri(PercentEncoding.uri(request.path(), Map.of()), null).pathForLog();
        LOG.error("Failed to handle {} {}", request.method(), path, failure);
        request.audit().panicked();
        return ApiErrors.internal();
    }

    /** In JSON, whatever the client accepts. */
    public static ApiResponse json(ApiException error) {
        return ApiResponse.of(error).with(retryAfter(error));
    }

    /** In the format that the client accepts. */
    public static ApiResponse negotiated(ApiException error, ApiRequest request, ErrorResponseWriter writer) {
        return new ApiResponse(error.code(), retryAfter(error), writer.of(request, error));
    }

    private static Map<String, String> retryAfter(ApiException error) {
        return error.retryAfterSeconds() > 0
                ? Map.of("Retry-After", Integer.toString(error.retryAfterSeconds()))
                : Map.of();
    }
}
