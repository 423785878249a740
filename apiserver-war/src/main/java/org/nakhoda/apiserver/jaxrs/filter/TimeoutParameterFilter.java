package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.apiextensions.DurationFormatParser;
import org.nakhoda.api.status.ApiException;

/** Rejects a malformed {@code timeout} parameter. A proxied request keeps its own parameters. */
final class TimeoutParameterFilter implements RequestFilter {
    @Override
    public boolean appliesTo(RequestState state) {
        return !state.isConsole() && !state.info.longRunning();
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        List<String> values = state.request.query().getOrDefault("timeout", List.of());
        if (!values.isEmpty()
                && !values.get(0).isEmpty()
                && DurationFormatParser.parseGo(values.get(0)).isEmpty()) {
            throw ApiException.badRequest("invalid timeout specified in the request URL: use a duration such as 30s");
        }
        return CONTINUE;
    }
}
