package org.nakhoda.apiserver.http;

import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.Refusals;
import org.nakhoda.apiserver.request.Upload;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request's way through JAX-RS, on one thread. JAX-RS sees its method, and nothing that it would spend time on or judge by
 * itself: kubectl asks for OpenAPI by a media type with an '@', which it would refuse. The answer goes back the same way, for it
 * may be one over time or an upgraded connection, of which JAX-RS knows nothing.
 */
public final class Visit {

    private static final Logger LOG = LoggerFactory.getLogger(Visit.class);

    private final Api api;
    private final RequestHead head;
    private final byte[] body;
    private final Upload upload;
    private final boolean mayWait;
    private ApiResponse answer;

    Visit(Api api, RequestHead head, byte[] body, Upload upload, boolean mayWait) {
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
        thread.setContextClassLoader(Visit.class.getClassLoader());
        try {
            ApiRequest request = RequestReader.read(head, body, upload, api);
            ApiResponse given =
                    mayWait ? api.handle(request) : api.handleAtOnce(request).orElse(null);
            if (given != null) {
                answer = HttpAnswer.of(head, given, request.headers().get(RequestReader.AUDIT_ID), mayWait);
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
        answer = HttpAnswer.of(head, ApiResponse.of(refusal));
    }

    /** What JAX-RS itself refuses, and what it trips over, is a {@code Status} too. */
    public void ended(int status) {
        if (status == Reason.METHOD_NOT_ALLOWED.code()) {
            refuse(Refusals.methodNotAllowed());
        } else if (status >= Reason.BAD_REQUEST.code()) {
            refuse(Refusals.internal());
        }
    }

    public void failed(Throwable fault) {
        LOG.error(
                "{} {} failed outside of the pipeline",
                head.method(),
                head.uri().pathForLog(),
                fault);
        refuse(Refusals.internal());
    }
}
