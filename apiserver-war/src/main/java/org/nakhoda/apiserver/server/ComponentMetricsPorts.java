package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.monitoring.metrics.ComponentPagesEndpoint;
import org.nakhoda.apiserver.monitoring.metrics.MetricsEndpoint;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ResourcePath;
import org.nakhoda.apiserver.transport.http.HttpRequestHandler;
import org.nakhoda.apiserver.transport.http.HttpToApiAdapter;
import org.nakhoda.apiserver.transport.netty.NettyHttpServer;
import org.nakhoda.apiserver.transport.netty.ServerTlsContext;
import org.nakhoda.apiserver.transport.netty.TransportLimits;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.config.settings.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports on which kube-scheduler and kube-controller-manager are scraped. Their requests pass the API's filters, so the same
 * credentials and permissions apply, but only the metrics, the health checks and the status pages are served.
 */
final class ComponentMetricsPorts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ComponentMetricsPorts.class);

    private static final TransportLimits.Room ROOM = new TransportLimits.Room(16 << 20, Duration.ofMinutes(2));
    private static final TransportLimits LIMITS = new TransportLimits(256, 32, 0, ROOM, ROOM, ROOM);

    private final List<NettyHttpServer> servers = new ArrayList<>();

    /** A port that is taken is only logged, because the cluster works without it. */
    ComponentMetricsPorts(Settings settings, ServerTlsContext identity, ApiHandler api) {
        for (ControlPlaneComponentType component : ControlPlaneComponentType.values()) {
            int port = component.metricsPort(settings);
            if (port == 0) {
                continue;
            }
            try {
                servers.add(NettyHttpServer.open(
                        new InetSocketAddress(settings.apiAddress(), port),
                        identity,
                        new HttpToApiAdapter(new Handler(component, api)),
                        LIMITS));
            } catch (IOException e) {
                LOG.warn(
                        "The metrics of {} are not served on port {}: {}",
                        component.component(),
                        port,
                        Objects.requireNonNullElse(e.getCause(), e).getMessage());
            }
        }
    }

    private record Handler(ControlPlaneComponentType component, ApiHandler api) implements HttpRequestHandler {
        @Override
        public ApiResponse handle(ApiRequest request) {
            if (!request.method().equals("GET") || !ComponentPagesEndpoint.PATHS.contains(request.pathText())) {
                return ApiResponse.of(ApiException.of(
                        Reason.NOT_FOUND, "this port serves only GET of " + ComponentPagesEndpoint.PATHS));
            }
            Map<String, List<String>> query = new HashMap<>(request.query());
            query.put(MetricsEndpoint.COMPONENT_PARAMETER, List.of(component.component()));
            return api.handle(new ApiRequest(
                    "GET", request.path(), query, request.headers(), request.body(), request.credentials(), null));
        }

        @Override
        public Optional<ApiResponse> handleAtOnce(ApiRequest request) {
            return Optional.empty();
        }

        @Override
        public int segments(List<String> path) {
            return 0;
        }

        @Override
        public Optional<ResourcePath> remoteResource(List<String> path) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        servers.forEach(NettyHttpServer::close);
    }
}
