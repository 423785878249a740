package org.nakhoda.apiserver.jaxrs.filter;

import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.ResourcePath;

/** Derives the {@link RequestInfo} from the matched templates. All later filters and the resource use this one. */
final class RequestInfoFilter implements RequestFilter {
    @Override
    public boolean appliesTo(RequestState state) {
        return true;
    }

    @Override
    public Optional<Response> onRequest(RequestState state) {
        state.resourcePath = ResourcePath.of(state::pathParameter, state.request.path());
        state.info = RequestInfo.of(state.request, state.resourcePath);
        return state.mode == RequestState.Mode.MATCH_ONLY ? RequestFilter.withoutResponse() : CONTINUE;
    }
}
