package org.nakhoda.apiserver.extension.aggregation;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.proxy.StreamingHttpProxy;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.PercentEncoding;
import org.nakhoda.apiserver.request.RequestInfo;

/**
 * Proxies requests for the group versions of extension API servers: resources, discovery and OpenAPI. The caller has been authenticated and
 * authorized; the extension server authorizes it again.
 */
public final class AggregatedApiProxy {
    private final ApiServiceCache services;
    private final ExtensionServerConnections servers;

    AggregatedApiProxy(ApiServiceCache services, ExtensionServerConnections servers) {
        this.services = services;
        this.servers = servers;
    }

    /** Whether an extension server serves the group version. */
    public boolean serves(String group, String version) {
        return services.remote(group, version).isPresent();
    }

    /** The extension server's response; empty if this server serves the group version itself, or nobody does. */
    public Optional<ApiResponse> proxy(ApiRequest request, RequestInfo info, String group, String version) {
        return services.remote(group, version).map(service -> {
            requireBelowTarget(info);
            // extension servers need not support HEAD on their documents; the transport drops the body
            ApiRequest sent =
                    !info.resourceRequest() && request.method().equals("HEAD") ? request.withMethod("GET") : request;
            return StreamingHttpProxy.pass(sent, servers.passage(service, sent, isLongRunning(sent, info)));
        });
    }

    /** A server that resolves dot segments would act on another object than the one that was authorized here. */
    private static void requireBelowTarget(RequestInfo info) {
        for (String written : info.rest()) {
            if (List.of(PercentEncoding.decodedOrAsIs(written).split("/", -1)).contains("..")) {
                throw ApiException.badRequest(
                        "the path of a request to an aggregated API must not have a \"..\" segment");
            }
        }
    }

    private static boolean isLongRunning(ApiRequest request, RequestInfo info) {
        return request.method().equals("GET")
                && (info.watch()
                        || (info.subresource().equals("log") && request.flag("follow"))
                        || info.subresource().equals("proxy"));
    }
}
