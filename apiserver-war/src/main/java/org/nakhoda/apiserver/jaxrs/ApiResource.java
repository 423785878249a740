package org.nakhoda.apiserver.jaxrs;

import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.OPTIONS;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import org.nakhoda.apiserver.transport.http.RequestInvocation;

/**
 * Every path of the API. What a path means is the pipeline's matter. One instance serves all requests. Parameters are what
 * JAX-RS has at hand: each one injected as {@code @Context} would be made anew for each request.
 */
@Path("/")
@Singleton
public class ApiResource {

    @GET
    public void get(ContainerRequestContext seen) {
        answer(seen);
    }

    @HEAD
    public void head(ContainerRequestContext seen) {
        answer(seen);
    }

    @POST
    public void post(ContainerRequestContext seen) {
        answer(seen);
    }

    @PUT
    public void put(ContainerRequestContext seen) {
        answer(seen);
    }

    @PATCH
    public void patch(ContainerRequestContext seen) {
        answer(seen);
    }

    @DELETE
    public void delete(ContainerRequestContext seen) {
        answer(seen);
    }

    @OPTIONS
    public void options(ContainerRequestContext seen) {
        answer(seen);
    }

    private void answer(ContainerRequestContext seen) {
        ((RequestInvocation) seen.getProperty(JerseyDispatcher.VISIT)).ask();
    }
}
