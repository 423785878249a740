package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.nakhoda.apiserver.discovery.VersionEndpoint;
import org.nakhoda.apiserver.request.ApiResponse;

/** The server's version. */
@Path("version")
public final class VersionResource {
    private final VersionEndpoint version;

    public VersionResource(VersionEndpoint version) {
        this.version = version;
    }

    @GET
    public ApiResponse get() {
        return version.document();
    }
}
