package org.nakhoda.node.network;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A stub API server that lists generated Nodes, Services and EndpointSlices, and sends the changes that it is given to their watches. */
final class LargeClusterApi {
    static final int PORT = 8080;

    private static final int PAGE = 500;
    private static final String IMAGES = IntStream.range(0, 20)
            .mapToObj(i -> "{\"names\":[\"example.com/image" + i + "@sha256:" + "0123abcd".repeat(8)
                    + "\"],\"sizeBytes\":50000000}")
            .collect(Collectors.joining(","));

    private final int services;
    private final int nodes;
    private final HttpServer server;
    private final AtomicInteger version = new AtomicInteger();
    private final Map<String, BlockingQueue<String>> watches = new ConcurrentHashMap<>();

    LargeClusterApi(int services, int nodes, Executor executor) throws IOException {
        this.services = services;
        this.nodes = nodes;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(executor);
        server.createContext("/", this::respond);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    static String clusterIp(int service) {
        return "10.96." + (1 + service / 250) + "." + (1 + service % 250);
    }

    /** How the addresses of a generation of endpoints start. */
    static String endpointPrefix(int generation) {
        return "100." + (64 + generation % 64) + ".";
    }

    void replaceEndpoints(int service, int generation) {
        send("endpointslices", slice(service, generation));
    }

    void heartbeat(int node) {
        send("nodes", node(node));
    }

    private void send(String resource, String object) {
        watch(resource).add("{\"type\":\"MODIFIED\",\"object\":" + object + "}\n");
    }

    private BlockingQueue<String> watch(String resource) {
        return watches.computeIfAbsent(resource, absent -> new LinkedBlockingQueue<>());
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String resource = exchange.getRequestURI().getPath().replaceAll(".*/", "");
            String query = String.valueOf(exchange.getRequestURI().getQuery());
            exchange.sendResponseHeaders(200, 0);
            OutputStream out = exchange.getResponseBody();
            while (query.contains("watch=true")) {
                out.write(watch(resource).take().getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
            int from = query.contains("continue=") ? Integer.parseInt(query.replaceAll(".*continue=", "")) : 0;
            String page =
                    switch (resource) {
                        case "nodes" -> page(from, nodes, this::node);
                        case "services" -> page(from, services, this::service);
                        case "endpointslices" -> page(from, services, service -> slice(service, 0));
                        default -> page(0, 0, none -> "");
                    };
            out.write(page.getBytes(StandardCharsets.UTF_8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String page(int from, int total, IntFunction<String> item) {
        int to = Math.min(total, from + PAGE);
        return IntStream.range(from, to)
                .mapToObj(item)
                .collect(Collectors.joining(
                        ",",
                        "{\"metadata\":{\"resourceVersion\":\"1\",\"continue\":\"" + (to < total ? to : "")
                                + "\"},\"items\":[",
                        "]}"));
    }

    private String metadata(String namespace, String name, String labels) {
        return "\"metadata\":{" + (namespace.isEmpty() ? "" : "\"namespace\":\"" + namespace + "\",") + "\"name\":\""
                + name + "\",\"uid\":\"" + name + "\",\"resourceVersion\":\"" + version.incrementAndGet()
                + "\",\"labels\":{" + labels + "}}";
    }

    private String node(int i) {
        return "{" + metadata("", "node-" + i, "") + ",\"spec\":{\"podCIDRs\":[\"10." + (128 + i / 256) + "." + i % 256
                + ".0/24\"]},\"status\":{\"addresses\":[{\"type\":\"InternalIP\",\"address\":\"198.18." + i / 250 + "."
                + (1 + i % 250) + "\"}],\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\",\"message\":\""
                + version.get() + "\"}],\"images\":[" + IMAGES + "]}}";
    }

    private String service(int i) {
        return "{" + metadata("ns-" + i % 50, "svc-" + i, "") + ",\"spec\":{\"type\":\"ClusterIP\",\"clusterIP\":\""
                + clusterIp(i) + "\",\"ports\":[{\"port\":80,\"protocol\":\"TCP\"}]}}";
    }

    /** One Service in 50 has 30 endpoints, and the others have 5. */
    private String slice(int i, int generation) {
        String endpoints = IntStream.range(i * 5, i * 5 + (i / 50 % 50 == i % 50 ? 30 : 5))
                .mapToObj(n -> "{\"addresses\":[\"" + endpointPrefix(generation) + n / 250 % 250 + "." + (1 + n % 250)
                        + "\"],\"conditions\":{\"ready\":true,\"serving\":true,\"terminating\":false},\"nodeName\":\"node-"
                        + n % nodes + "\",\"targetRef\":{\"kind\":\"Pod\",\"name\":\"pod-" + n + "\"}}")
                .collect(Collectors.joining(","));
        return "{" + metadata("ns-" + i % 50, "svc-" + i + "-a", "\"kubernetes.io/service-name\":\"svc-" + i + "\"")
                + ",\"addressType\":\"IPv4\",\"ports\":[{\"port\":" + PORT + ",\"protocol\":\"TCP\"}],\"endpoints\":["
                + endpoints + "]}";
    }
}
