package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.console.BrowserCredentialRules;
import org.nakhoda.apiserver.request.ApiResponse;

/** Applies {@link BrowserCredentialRules}: the console's sessions, and the protection against cross-site requests. */
final class BrowserSessionFilter implements RequestFilter, ResponseFilter {
    private final BrowserCredentialRules browsers;

    BrowserSessionFilter(BrowserCredentialRules browsers) {
        this.browsers = browsers;
    }

    @Override
    public boolean appliesTo(RequestState state) {
        return !state.isConsole()
                && state.mode != RequestState.Mode.FORWARDED
                && BrowserCredentialRules.applyTo(state.request);
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        Optional<ApiResponse> redirect = BrowserCredentialRules.redirect(state.request);
        if (redirect.isEmpty()) {
            BrowserCredentialRules.Adapted adapted = browsers.adapt(state.request);
            state.request = adapted.request();
            state.browserResponse = adapted.response();
        }
        return RequestFilter.respond(redirect);
    }

    @Override
    public ApiResponse onResponse(RequestState state, ApiResponse response) {
        return state.browserResponse == null ? response : state.browserResponse.apply(response);
    }
}
