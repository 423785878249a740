package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.RequestObserver;
import org.nakhoda.apiserver.request.StreamEndObserver;

/** Counts and times requests, and long-running ones until their streams end. */
final class MetricsFilter implements RequestFilter, ResponseFilter {
    private final RequestObserver observer;

    MetricsFilter(RequestObserver observer) {
        this.observer = observer;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        state.enteredApi = true;

        observer.started(state.info);
        return CONTINUE;
    }

    @Override
    public ApiResponse onResponse(RequestState state, ApiResponse response) {
        if (!state.enteredApi) {
            return response;
        }
        RequestInfo info = state.info;
        int status = response.status();
        boolean throttled = status == 429 && state.flow != null && !state.admitted;
        observer.answered(
                state.request,
                info,
                new RequestObserver.Outcome(
                        status, System.nanoTime() - state.startNanos, size(response.body()), throttled));
        if (!info.longRunning()) {
            return response;
        }
        Optional<ApiResponse.Body> stream = StreamEndObserver.of(response.body(), () -> observer.ended(info, status));
        if (stream.isEmpty()) {
            observer.ended(info, status);
            return response;
        }
        return new ApiResponse(status, response.headers(), stream.get());
    }

    private static long size(ApiResponse.Body body) {
        if (body instanceof ApiResponse.Body.Whole whole) {
            return whole.bytes().length;
        }
        return body instanceof ApiResponse.Body.Streamed streamed ? streamed.size() : -1;
    }
}
