package org.nakhoda.node.proxy;

import io.fabric8.kubernetes.api.model.Node;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.node.http.UnauthenticatedHttpServer;

/**
 * Tells load balancers of services with externalTrafficPolicy Cluster whether this node takes traffic, as kube-proxy does:
 * {@code /healthz} says no when the rules are behind and when the node is about to leave, {@code /livez} in the first case only.
 */
final class ProxyHealthz implements AutoCloseable {
    /** Kube-proxy's, which is what balancers of clouds ask. */
    static final int PORT = 10256;

    private static final String TO_BE_DELETED = "ToBeDeletedByClusterAutoscaler";

    private final BooleanSupplier well;
    private final Supplier<Instant> lastUpdated;
    private final Supplier<Optional<Node>> node;
    private final UnauthenticatedHttpServer server = new UnauthenticatedHttpServer();

    /** @throws IOException if the port cannot be opened */
    ProxyHealthz(int port, BooleanSupplier well, Supplier<Instant> lastUpdated, Supplier<Optional<Node>> node)
            throws IOException {
        this.well = well;
        this.lastUpdated = lastUpdated;
        this.node = node;
        try {
            server.listen(port, this::respond);
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    private FullHttpResponse respond(String uri) {
        if (uri.startsWith("/healthz")) {
            return answer(stays());
        }
        return uri.startsWith("/livez") ? answer(true) : UnauthenticatedHttpServer.empty(HttpResponseStatus.NOT_FOUND);
    }

    private boolean stays() {
        return node.get()
                .filter(known -> known.getMetadata().getDeletionTimestamp() == null)
                .filter(known -> known.getSpec() == null
                        || known.getSpec().getTaints().stream()
                                .noneMatch(taint -> TO_BE_DELETED.equals(taint.getKey())))
                .isPresent();
    }

    private FullHttpResponse answer(boolean eligible) {
        boolean healthy = well.getAsBoolean();
        String now = Instant.now().toString();
        String body = Json.object()
                .put("lastUpdated", lastUpdated.get().toString())
                .put("currentTime", now)
                .put("healthy", healthy)
                .put("nodeEligible", eligible)
                .toString();
        return UnauthenticatedHttpServer.json(healthy && eligible, body);
    }

    @Override
    public void close() {
        server.close();
    }
}
