package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.serviceaccount.IssuerDiscovery;

/** OpenID Connect discovery for the issuer of service account tokens. */
@Path(".well-known/openid-configuration")
public final class IssuerConfigurationResource {
    private final IssuerDiscovery issuer;

    public IssuerConfigurationResource(IssuerDiscovery issuer) {
        this.issuer = issuer;
    }

    @GET
    public ApiResponse get() {
        return issuer.configurationDocument();
    }
}
