package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.security.authn.AuthenticatorChain;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** Identifies the caller by the request's credentials. An in-process client states its identity itself. */
final class AuthenticationFilter implements RequestFilter {
    private final AuthenticatorChain authentication;

    AuthenticationFilter(AuthenticatorChain authentication) {
        this.authentication = authentication;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        if (state.request.caller() == null) {
            state.request = state.request.withCaller(caller(authentication, state.request));
        }
        state.request.audit().authenticated(state.request.caller());
        return CONTINUE;
    }

    static UserInfo caller(AuthenticatorChain authentication, ApiRequest request) {
        return request.caller() != null
                ? request.caller()
                : authentication.authenticate(request.credentials(), request.path());
    }
}
