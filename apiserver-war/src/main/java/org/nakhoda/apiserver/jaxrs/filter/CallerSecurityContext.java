package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** The authenticated caller in JAX-RS' terms. Its groups are the roles. */
record CallerSecurityContext(RequestState state) implements SecurityContext {
    @Override
    public Principal getUserPrincipal() {
        UserInfo caller = state.request.caller();
        return caller == null ? null : caller::name;
    }

    @Override
    public boolean isUserInRole(String group) {
        UserInfo caller = state.request.caller();
        return caller != null && caller.groups().contains(group);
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
