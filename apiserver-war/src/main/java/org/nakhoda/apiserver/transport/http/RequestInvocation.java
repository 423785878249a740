package org.nakhoda.apiserver.transport.http;

import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.StreamedRequestBody;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request's way through JAX-RS, on one thread. JAX-RS sees its method, and nothing that it would spend time on or judge by
 * itself: kubectl asks for OpenAPI by a media type with an '@', which it would refuse. The answer goes back the same way, for it
 * may be one over time or an upgraded connection, of which JAX-RS knows nothing.
 */
public final class RequestInvocation {

    private static final Logger LOG = LoggerFactory.getLogger(RequestInvocation.class);

    private final HttpRequestHandler api;
    private final RequestHead head;
    private final byte[] body;
    private final StreamedRequestBody upload;
    private final boolean mayWait;
    private ApiResponse answer;

    RequestInvocation(
            HttpRequestHandler api, RequestHead head, byte[] body, StreamedRequestBody upload, boolean mayWait) {
        this.api = api;
        this.head = head;
        this.body = body;
        this.upload = upload;
        this.mayWait = mayWait;
    }

    public String method() {
        return head.method();
    }

    public void ask() {
        // JAX-RS may have another, by which the libraries behind the API would find nothing
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(RequestInvocation.class.getClassLoader());
        try {
            ApiRequest request = ApiRequestReader.read(head, body, upload, api);
            ApiResponse given =
                    mayWait ? api.handle(request) : api.handleAtOnce(request).orElse(null);
            if (given != null) {
                answer =
                        HttpResponsePreparer.of(head, given, request.headers().get(ApiRequestReader.AUDIT_ID), mayWait);
            }
        } catch (ApiException e) {
            refuse(e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Empty if it may not wait and would have to. */
    Optional<ApiResponse> answer() {
        return Optional.ofNullable(answer);
    }

    private void refuse(ApiException refusal) {
        answer = HttpResponsePreparer.of(head, ApiResponse.of(refusal));
    }

    /** What JAX-RS itself refuses, and what it trips over, is a {@code Status} too. */
    public void ended(int status) {
        if (status == Reason.METHOD_NOT_ALLOWED.code()) {
            refuse(ApiErrors.methodNotAllowed());
        } else if (status >= Reason.BAD_REQUEST.code()) {
            refuse(ApiErrors.internal());
        }
    }

    public void failed(Throwable fault) {
        LOG.error(
                "{} {} failed outside of the pipeline",
                head.method(),
                head.uri().pathForLog(),
                fault);
        refuse(ApiErrors.internal());
    }
}
