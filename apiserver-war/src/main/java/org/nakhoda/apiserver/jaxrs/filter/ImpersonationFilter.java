package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.Impersonator;

/** Replaces the caller with the user of {@code kubectl --as}, if the caller may impersonate that user. */
final class ImpersonationFilter implements RequestFilter {
    private final Authorizer authorizer;

    ImpersonationFilter(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        ApiRequest request = state.request;
        UserInfo wanted = request.credentials().impersonated();
        if (wanted != null) {
            UserInfo user = new Impersonator(request.audit().ofImpersonation(authorizer))
                    .become(wanted, state.info.attributes(request));
            request.audit().actsAs(user);
            state.request = request.withCaller(user);
        }
        return CONTINUE;
    }
}
