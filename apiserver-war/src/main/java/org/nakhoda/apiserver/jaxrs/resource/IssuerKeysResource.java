package org.nakhoda.apiserver.jaxrs.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.serviceaccount.IssuerDiscovery;

/** The public keys that verify service account tokens. */
@Path("openid/v1/jwks")
public final class IssuerKeysResource {
    private final IssuerDiscovery issuer;

    public IssuerKeysResource(IssuerDiscovery issuer) {
        this.issuer = issuer;
    }

    @GET
    public ApiResponse get() {
        return issuer.keySetDocument();
    }
}
