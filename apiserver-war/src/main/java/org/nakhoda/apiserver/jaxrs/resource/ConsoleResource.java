package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.console.ConsoleBackend;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** The web console's files, and the ports of pods that it opens. Not authenticated: a port's secret is its credential. */
@Path("console/")
public final class ConsoleResource {
    private final ConsoleBackend console;
    private final ProxyResource port;

    public ConsoleResource(ConsoleBackend console) {
        this.console = console;
        this.port = new ProxyResource((request, info) -> console.proxyToPort(request));
    }

    @GET
    public ApiResponse index(@Context ApiRequest request) {
        return console.index(request);
    }

    @HEAD
    public ApiResponse indexHeaders(@Context ApiRequest request) {
        return index(request);
    }

    @GET
    @Path("{file: .+}")
    public ApiResponse file(@Context ApiRequest request, @PathParam("file") String file) {
        return console.file(request, file);
    }

    @HEAD
    @Path("{file: .+}")
    public ApiResponse fileHeaders(@Context ApiRequest request, @PathParam("file") String file) {
        return file(request, file);
    }

    @Path("port/{secret}")
    public ProxyResource port() {
        return port;
    }
}
