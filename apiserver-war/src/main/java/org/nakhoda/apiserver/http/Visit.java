package org.nakhoda.apiserver.http;

import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.glassfish.jersey.server.ContainerResponse;
import org.glassfish.jersey.server.spi.ContainerResponseWriter;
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
final class Visit implements ContainerResponseWriter {
    static final String PROPERTY = "org.nakhoda.visit";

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

    void ask() {
        try {
            ApiRequest request = RequestReader.read(head, body, upload, api);
            ApiResponse given =
                    mayWait ? api.handle(request) : api.handleAtOnce(request).orElse(null);
            if (given != null) {
                answer = HttpAnswer.of(head, given, request.headers().get(RequestReader.AUDIT_ID), mayWait);
            }
        } catch (ApiException e) {
            refuse(e);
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
    @Override
    public OutputStream writeResponseStatusAndHeaders(long length, ContainerResponse response) {
        if (response.getStatus() == Reason.METHOD_NOT_ALLOWED.code()) {
            refuse(Refusals.methodNotAllowed());
        } else if (response.getStatus() >= Reason.BAD_REQUEST.code()) {
            refuse(Refusals.internal());
        }
        return OutputStream.nullOutputStream();
    }

    @Override
    public void failure(Throwable fault) {
        LOG.error(
                "{} {} failed outside of the pipeline",
                head.method(),
                head.uri().path(),
                fault);
        refuse(Refusals.internal());
    }

    @Override
    public boolean suspend(long timeout, TimeUnit unit, TimeoutHandler handler) {
        return false;
    }

    @Override
    public void setSuspendTimeout(long timeout, TimeUnit unit) {
        throw new IllegalStateException("no request is suspended");
    }

    @Override
    public void commit() {}

    @Override
    public boolean enableResponseBuffering() {
        return false;
    }
}
