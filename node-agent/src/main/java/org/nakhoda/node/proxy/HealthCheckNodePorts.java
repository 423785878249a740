package org.nakhoda.node.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.api.model.Service;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.FullHttpResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.node.firewall.Protocol;
import org.nakhoda.node.http.UnauthenticatedHttpServer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells load balancers whether this node has endpoints of a service ({@code healthCheckNodePort}): 200 if it has and the proxy
 * is well, else 503, on any path. Only services of type LoadBalancer with externalTrafficPolicy Local have such a port.
 */
final class HealthCheckNodePorts implements AutoCloseable {

    private final BooleanSupplier healthy;

    private final UnauthenticatedHttpServer server = new UnauthenticatedHttpServer();

    /** By service: ready ones of this node. Those who ask take no lock, for a server that stops waits for them. */
    private final Map<String, Integer> endpoints = new ConcurrentHashMap<>();

    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Map<String, Port> ports = new HashMap<>();

    @GuardedBy("lock")
    private boolean closed;

    private record Port(Channel listener, int number) {}

    HealthCheckNodePorts(BooleanSupplier healthy) {
        this.healthy = healthy;
    }

    /** The port of a service, or 0. */
    static int wanted(Service service) {
        boolean asked = service.getSpec() != null
                && "LoadBalancer".equals(service.getSpec().getType())
                && "Local".equals(service.getSpec().getExternalTrafficPolicy());
        return asked && Protocol.isPort(service.getSpec().getHealthCheckNodePort())
                ? service.getSpec().getHealthCheckNodePort()
                : 0;
    }

    /** Ready endpoints of this node, each counted once however many ports it has. */
    static int readyHere(List<ServicePort> ports) {
        return (int) ports.stream()
                .flatMap(port -> port.endpoints().stream())
                .filter(endpoint -> endpoint.local() && endpoint.ready())
                .map(Endpoint::address)
                .distinct()
                .count();
    }

    /**
     * Opens, changes or closes a service's port.
     *
     * @param service {@code namespace/name}
     * @param number 0 for none
     * @param ready endpoints of this node
     * @throws IOException if the port cannot be opened
     */
    void set(String service, int number, int ready) throws IOException {
        synchronized (lock) {
            Port port = ports.get(service);
            if (port != null && port.number() != number) {
                port.listener().close().awaitUninterruptibly();
                ports.remove(service);
                endpoints.remove(service);
            }
            if (number != 0 && !closed) {
                endpoints.put(service, ready);
                if (!ports.containsKey(service)) {
                    ports.put(service, new Port(server.listen(number, uri -> answer(service)), number));
                }
            }
        }
    }

    private FullHttpResponse answer(String service) {
        int ready = endpoints.getOrDefault(service, 0);
        boolean well = healthy.getAsBoolean();
        int slash = service.indexOf('/');
        ObjectNode body = Json.object();
        body.putObject("service")
                .put("namespace", service.substring(0, slash))
                .put("name", service.substring(slash + 1));
        body.put("localEndpoints", ready).put("serviceProxyHealthy", well);
        FullHttpResponse response = UnauthenticatedHttpServer.json(ready > 0 && well, body.toString());
        response.headers().setInt("X-Load-Balancing-Endpoint-Weight", ready);
        return response;
    }

    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            ports.clear();
            server.close();
        }
    }
}
