package org.nakhoda.apiserver.http;

import jakarta.ws.rs.core.SecurityContext;
import java.net.URI;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import org.glassfish.jersey.internal.MapPropertiesDelegate;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ContainerRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestTarget;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.request.Upload;

/** The JAX-RS application behind Jersey's own handler, as HTTP engines call it. Answers are {@link HttpAnswer}'s; nothing is thrown. */
public final class HttpApi implements AutoCloseable {
    /** JAX-RS gets one URI for all requests: all of them are one resource's, and taking addresses apart is the pipeline's. */
    private static final URI ANY = URI.create("https://kubernetes/");

    private static final byte[] NO_BODY = {};

    private final Api api;
    private final ApplicationHandler jersey;

    /**
     * Not on the thread that deploys the application: there the application server hangs its tracing into JAX-RS, which costs every
     * request a tenth of its time and wants a servlet's surroundings.
     */
    public HttpApi(Api api) {
        this.api = api;
        this.jersey = new ApplicationHandler(new ApiApplication());
        // a handler that cannot work says so here, where it is made again, and not to every client
        answerAtOnce(new RequestHead("GET", RequestUri.of("/"), List.of(), null, ""));
    }

    /** Whether the body is another server's matter, and is to be given as an {@link Upload}. */
    public boolean isPassedOn(RequestHead head) {
        return api.segments(head.uri().path()) > 0;
    }

    /** Whether it is up to another server how long the answer takes. Nothing is written to the store for such a request. */
    public boolean waitsForOthers(RequestHead head) {
        return isPassedOn(head) || RequestTarget.isOfPodsStream(head.uri().path());
    }

    /** For a request without a body, on a thread that must not wait. Empty if it has to go to {@link #answer}. */
    public Optional<ApiResponse> answerAtOnce(RequestHead head) {
        return head.method().equals("GET") ? visit(head, new Visit(api, head, NO_BODY, null, false)) : Optional.empty();
    }

    /** @param upload null unless the request is passed on and has a body */
    public ApiResponse answer(RequestHead head, byte[] body, Upload upload) {
        return visit(head, new Visit(api, head, body, upload, true)).orElseThrow();
    }

    private Optional<ApiResponse> visit(RequestHead head, Visit visit) {
        ContainerRequest request = new ContainerRequest(
                ANY, ANY, head.method(), Unknown.CALLER, new MapPropertiesDelegate(), jersey.getConfiguration());
        request.setProperty(Visit.PROPERTY, visit);
        request.setWriter(visit);
        jersey.handle(request);
        return visit.answer();
    }

    @Override
    public void close() {
        jersey.onShutdown(null);
    }

    /** Who calls is the pipeline's to find out. */
    private enum Unknown implements SecurityContext {
        CALLER;

        @Override
        public Principal getUserPrincipal() {
            return null;
        }

        @Override
        public boolean isUserInRole(String role) {
            return false;
        }

        @Override
        public boolean isSecure() {
            return true;
        }

        @Override
        public String getAuthenticationScheme() {
            return null;
        }
    }
}
