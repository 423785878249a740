package org.nakhoda.node.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.node.firewall.Protocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells load balancers whether this node has endpoints of a service ({@code healthCheckNodePort}): 200 if it has and the proxy
 * is well, else 503, on any path. Only services of type LoadBalancer with externalTrafficPolicy Local have such a port.
 */
final class HealthPorts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HealthPorts.class);

    private final BooleanSupplier healthy;

    /** One client that is slow to ask must not hold up the others. */
    private final ExecutorService answering = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "health-port");
        thread.setDaemon(true);
        return thread;
    });
    /** By service: ready ones of this node. Those who ask take no lock, for a server that stops waits for them. */
    private final Map<String, Integer> endpoints = new ConcurrentHashMap<>();

    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Map<String, Port> ports = new HashMap<>();

    @GuardedBy("lock")
    private boolean closed;

    private record Port(HttpServer server, int number) {}

    HealthPorts(BooleanSupplier healthy) {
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
                port.server().stop(0);
                ports.remove(service);
                endpoints.remove(service);
            }
            if (number != 0 && !closed) {
                endpoints.put(service, ready);
                if (!ports.containsKey(service)) {
                    ports.put(service, new Port(open(service, number), number));
                }
            }
        }
    }

    private HttpServer open(String service, int number) throws IOException {
        HttpServer server;
        try {
            server = HttpServer.create(new InetSocketAddress(number), 0);
        } catch (IOException e) {
            throw new IOException(
                    "load balancers cannot ask for " + service + " at port " + number + ": " + e.getMessage(), e);
        }
        server.createContext("/", exchange -> answer(service, exchange));
        server.setExecutor(answering);
        server.start();
        LOG.debug("port {} tells whether {} has endpoints here", number, service);
        return server;
    }

    private void answer(String service, HttpExchange exchange) throws IOException {
        int ready = endpoints.getOrDefault(service, 0);
        boolean well = healthy.getAsBoolean();
        int slash = service.indexOf('/');
        ObjectNode body = Json.object();
        body.putObject("service")
                .put("namespace", service.substring(0, slash))
                .put("name", service.substring(slash + 1));
        body.put("localEndpoints", ready).put("serviceProxyHealthy", well);
        byte[] bytes = body.toString().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders().set("X-Load-Balancing-Endpoint-Weight", Integer.toString(ready));
        try (exchange) {
            exchange.sendResponseHeaders(ready > 0 && well ? 200 : 503, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            ports.values().forEach(port -> port.server().stop(0));
            ports.clear();
            answering.shutdownNow();
        }
    }
}
