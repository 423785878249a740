package org.nakhoda.bench.cluster;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.EventLoop;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.json.Json;
import org.nakhoda.bench.measure.RequestStats;
import tools.jackson.databind.JsonNode;

/** Sends requests as one identity, retries and measures them. Futures complete on the connection's event loop. */
final class ApiClient {
    static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** The node authorizer may not know yet that a pod is bound to the node. */
    private static final int FORBIDDEN_RETRIES = 5;

    record Response(int status, byte[] body) {
        boolean ok() {
            return status / 100 == 2;
        }

        /** @throws IllegalStateException if the request failed */
        JsonNode json() {
            if (!ok()) {
                throw new IllegalStateException(
                        "the API server returned " + status + ": " + new String(body, StandardCharsets.UTF_8));
            }
            return Json.parse(body);
        }
    }

    private final EventLoop loop;
    private final ApiConnection connection;
    private final RequestStats stats;

    ApiClient(EventLoop loop, ApiConnection connection, RequestStats stats) {
        this.loop = loop;
        this.connection = connection;
        this.stats = stats;
    }

    /**
     * Retries after 429, 5xx and a lost connection, until the event loop stops.
     *
     * @param operation the verb and the resource, such as {@code patch pods/status}
     * @param body null for none
     */
    CompletableFuture<Response> send(String operation, String path, String body) {
        Exchange exchange = new Exchange(operation, path, body == null ? null : body.getBytes(StandardCharsets.UTF_8));
        loop.execute(exchange::attempt);
        return exchange.result;
    }

    /** Lists and then watches a collection. The future completes when the list has been delivered. */
    CompletableFuture<Void> follow(String path, ListWatch.Listener listener) {
        return new ListWatch(this, connection, stats, path, listener).start();
    }

    /** Runs a task on the event loop, unless that is stopping. */
    void after(Duration delay, Runnable task) {
        if (!loop.isShuttingDown()) {
            var unused = loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private static String method(String operation) {
        return switch (operation.substring(0, operation.indexOf(' '))) {
            case "get", "list" -> "GET";
            case "create" -> "POST";
            case "update" -> "PUT";
            case "patch" -> "PATCH";
            case "delete" -> "DELETE";
            default -> throw new IllegalArgumentException("unknown verb in " + operation);
        };
    }

    private final class Exchange implements ApiConnection.ResponseHandler {
        final CompletableFuture<Response> result = new CompletableFuture<>();
        private final String operation;
        private final String path;
        private final byte[] body;
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private int status;
        private int forbidden;
        private long startNanos;

        Exchange(String operation, String path, byte[] body) {
            this.operation = operation;
            this.path = path;
            this.body = body;
        }

        void attempt() {
            received.reset();
            startNanos = System.nanoTime();
            connection.send(method(operation), path, body, this);
        }

        @Override
        public void onStatus(int code) {
            status = code;
        }

        @Override
        public void onData(ByteBuf data) {
            received.writeBytes(ByteBufUtil.getBytes(data));
        }

        @Override
        public void onEnd(String failure) {
            Response response = new Response(failure == null ? status : 0, received.toByteArray());
            if (response.ok()) {
                stats.succeeded(operation, System.nanoTime() - startNanos);
                result.complete(response);
                return;
            }
            stats.failed(
                    operation,
                    response.status(),
                    failure == null ? received.toString(StandardCharsets.UTF_8) : failure);
            if (failure != null
                    || status == 429
                    || status >= 500
                    || (status == 403 && forbidden++ < FORBIDDEN_RETRIES)) {
                after(RETRY_DELAY, this::attempt);
            } else {
                result.complete(response);
            }
        }
    }
}
