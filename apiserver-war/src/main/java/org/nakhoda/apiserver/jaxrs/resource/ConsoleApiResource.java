package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.nakhoda.apiserver.console.ConsoleApiEndpoints;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** Logging in to the console, and what needs its session. Each endpoint checks credentials itself. */
@Path("console/api")
public final class ConsoleApiResource {
    private final ConsoleApiEndpoints console;

    public ConsoleApiResource(ConsoleApiEndpoints console) {
        this.console = console;
    }

    @GET
    @Path("session")
    public ApiResponse showSession(@Context ApiRequest request) {
        return console.showSession(request);
    }

    @POST
    @Path("session")
    public ApiResponse logIn(@Context ApiRequest request) {
        return console.logIn(request);
    }

    @DELETE
    @Path("session")
    public ApiResponse logOut(@Context ApiRequest request) {
        return console.logOut(request);
    }

    @POST
    @Path("tickets")
    public ApiResponse issueTicket(@Context ApiRequest request) {
        return console.issueTicket(request);
    }

    @GET
    @Path("oidc")
    public ApiResponse startOidcLogin(@Context ApiRequest request) {
        return console.startOidcLogin(request);
    }

    @GET
    @Path("oidc/callback")
    public ApiResponse finishOidcLogin(@Context ApiRequest request) {
        return console.finishOidcLogin(request);
    }

    @GET
    @Path("masters")
    public ApiResponse listMasters(@Context ApiRequest request) {
        return console.listMasters(request);
    }

    @POST
    @Path("ports")
    public ApiResponse openPort(@Context ApiRequest request) {
        return console.openPort(request);
    }
}
