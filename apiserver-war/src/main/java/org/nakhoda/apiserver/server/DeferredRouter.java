package org.nakhoda.apiserver.server;

import java.util.List;
import java.util.Optional;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.RoutingResult;

/** Lets subsystems keep a reference to the router, which is built from them and therefore after them. */
final class DeferredRouter implements ApiRouter {
    private volatile ApiRouter target;

    void connect(ApiRouter router) {
        target = router;
    }

    private ApiRouter target() {
        ApiRouter router = target;
        if (router == null) {
            throw new IllegalStateException("the API server is still being built");
        }
        return router;
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        return target().handle(request);
    }

    @Override
    public ApiResponse handleForwarded(ApiRequest request) {
        return target().handleForwarded(request);
    }

    @Override
    public Optional<ApiResponse> handleAtOnce(ApiRequest request) {
        return target().handleAtOnce(request);
    }

    @Override
    public RoutingResult handleOrQueue(ApiRequest request) {
        return target().handleOrQueue(request);
    }

    @Override
    public Optional<ResourcePath> match(List<String> path) {
        return target().match(path);
    }
}
