package org.nakhoda.apiserver.transport.netty;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Map;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.FlowControl;

/** The error responses that the HTTP server sends itself, without calling the API. */
final class TransportErrors {
    private static final int URI_TOO_LONG = 414;
    private static final int HEADERS_TOO_LARGE = 431;

    private TransportErrors() {}

    static ApiResponse busy(String why) {
        int seconds = FlowControl.RETRY_AFTER_SECONDS;
        return ApiResponse.of(
                        ApiException.tryAgain(Reason.TOO_MANY_REQUESTS, why + ", please try again later", seconds, ""))
                .with(Map.of("Retry-After", Integer.toString(seconds)));
    }

    static ApiResponse headTooLarge() {
        return tooLarge(
                HEADERS_TOO_LARGE,
                "a request may have at most " + TransportLimits.HEADERS + " headers with " + TransportLimits.HEAD
                        + " bytes in total");
    }

    static ApiResponse undecodable(Throwable why) {
        if (why instanceof TooLongHttpHeaderException) {
            return headTooLarge();
        }
        return why instanceof TooLongHttpLineException
                ? tooLarge(URI_TOO_LONG, "a request URL may have at most " + TransportLimits.HEAD + " bytes")
                : malformed(String.valueOf(why.getMessage()));
    }

    static ApiResponse malformed(String why) {
        return ApiResponse.of(ApiException.badRequest("malformed HTTP request: " + why));
    }

    /** Kubernetes has no reasons of their own for these codes. */
    private static ApiResponse tooLarge(int code, String limit) {
        return ApiResponse.json(
                code,
                ApiException.of(Reason.REQUEST_ENTITY_TOO_LARGE, limit)
                        .toStatus()
                        .put("code", code));
    }
}
