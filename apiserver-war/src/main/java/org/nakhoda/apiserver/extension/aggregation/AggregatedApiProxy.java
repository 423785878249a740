package org.nakhoda.apiserver.extension.aggregation;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.proxy.StreamingHttpProxy;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.PercentEncoding;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.request.ResourceRequestHandler;
import org.nakhoda.apiserver.request.Route;

/**
 * Proxies requests for the group versions of extension API servers: resources, discovery and OpenAPI. The pipeline has authenticated and
 * authorized the caller; the other server authorizes it again.
 */
public final class AggregatedApiProxy implements Route, ResourceRequestHandler {

    private static final List<String> OPEN_API = List.of("openapi", "v3", "apis");

    private final ApiServiceCache services;
    private final ExtensionServerConnections servers;
    private final ResourceRequestHandler here;

    /** @param here answers requests for what this server serves itself */
    AggregatedApiProxy(ApiServiceCache services, ExtensionServerConnections servers, ResourceRequestHandler here) {
        this.services = services;
        this.servers = servers;
        this.here = here;
    }

    /** None: discovery lists the aggregated groups together with the local ones. */
    @Override
    public List<String> paths() {
        return List.of();
    }

    @Override
    public boolean matches(ApiRequest request) {
        return route(request).isPresent();
    }

    @Override
    public ApiResponse handle(ApiRequest request) {
        ApiService service = route(request).orElseThrow();
        return StreamingHttpProxy.pass(request, servers.passage(service, request, false));
    }

    private Optional<ApiService> route(ApiRequest request) {
        List<String> path = request.path();
        if (path.size() == 3 && path.get(0).equals("apis")) {
            return services.remote(path.get(1), path.get(2));
        }
        if (path.size() == 5 && path.subList(0, 3).equals(OPEN_API)) {
            return services.remote(path.get(3), path.get(4));
        }
        return Optional.empty();
    }

    @Override
    public ApiResponse handle(ApiRequest request, RequestInfo target) {
        Optional<ApiService> service = services.remote(target.group(), target.version());
        if (service.isEmpty()) {
            return here.handle(request, target);
        }
        requireBelowTarget(target);
        return StreamingHttpProxy.pass(request, servers.passage(service.get(), request, mayLast(request, target)));
    }

    /** Whether another server answers a request. */
    public boolean remote(RequestInfo target) {
        return services.remote(target.group(), target.version()).isPresent();
    }

    @Override
    public boolean isAtHand(RequestInfo target) {
        return here.isAtHand(target) && !remote(target);
    }

    /** Whether another server answers requests for a path. */
    public boolean remote(ResourcePath path) {
        return services.remote(path.group(), path.version()).isPresent();
    }

    /** A server that resolves dot segments would act on another object than the one that was authorized here. */
    private static void requireBelowTarget(RequestInfo target) {
        for (String written : target.rest()) {
            if (List.of(PercentEncoding.decodedOrAsIs(written).split("/", -1)).contains("..")) {
                throw ApiException.badRequest(
                        "the path of a request to an aggregated API must not have a \"..\" segment");
            }
        }
    }

    @Override
    public List<String> methods(RequestInfo target) {
        return here.methods(target);
    }

    private static boolean mayLast(ApiRequest request, RequestInfo target) {
        return request.method().equals("GET")
                && (target.watch()
                        || (target.subresource().equals("log") && request.flag("follow"))
                        || target.subresource().equals("proxy"));
    }
}
