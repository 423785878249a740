package org.nakhoda.apiserver.jaxrs;

import jakarta.ws.rs.core.SecurityContext;
import java.io.OutputStream;
import java.net.URI;
import java.security.Principal;
import java.util.concurrent.TimeUnit;
import org.glassfish.jersey.internal.MapPropertiesDelegate;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ContainerResponse;
import org.glassfish.jersey.server.spi.ContainerResponseWriter;
import org.nakhoda.apiserver.transport.http.JaxRsDispatcher;
import org.nakhoda.apiserver.transport.http.RequestInvocation;

/** Hands requests to Jersey without a servlet between. */
public final class JerseyDispatcher implements JaxRsDispatcher {
    static final String VISIT = "org.nakhoda.visit";

    /** JAX-RS gets one URI for all requests: all of them are one resource's, and taking addresses apart is the pipeline's. */
    private static final URI ANY = URI.create("https://kubernetes/");

    private final ApplicationHandler jersey;

    /**
     * Not on the thread that deploys the application: there the application server hangs its tracing into JAX-RS, which costs every
     * request a tenth of its time and wants a servlet's surroundings.
     */
    public JerseyDispatcher() {
        this.jersey = new ApplicationHandler(new ApiApplication());
    }

    @Override
    public void dispatch(RequestInvocation visit) {
        ContainerRequest request = new ContainerRequest(
                ANY, ANY, visit.method(), Unknown.CALLER, new MapPropertiesDelegate(), jersey.getConfiguration());
        request.setProperty(VISIT, visit);
        request.setWriter(new StatusWriter(visit));
        jersey.handle(request);
    }

    @Override
    public void close() {
        jersey.onShutdown(null);
    }

    private record StatusWriter(RequestInvocation visit) implements ContainerResponseWriter {
        @Override
        public OutputStream writeResponseStatusAndHeaders(long length, ContainerResponse response) {
            visit.ended(response.getStatus());
            return OutputStream.nullOutputStream();
        }

        @Override
        public void failure(Throwable fault) {
            visit.failed(fault);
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
