package org.nakhoda.controllers;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/** Takes a client's requests to a function instead of a network: each is answered before the client goes on. */
public final class LoopbackHttpClient implements HttpClient.Factory {
    /**
     * @param stream given what sends a part of the answer, whenever there is one; empty if the body is all
     */
    public record Answer(int code, String body, Optional<Consumer<Consumer<String>>> stream) {
        public Answer(int code, String body) {
            this(code, body, Optional.empty());
        }
    }

    private final Function<StandardHttpRequest, Answer> server;

    public LoopbackHttpClient(Function<StandardHttpRequest, Answer> server) {
        this.server = server;
    }

    public KubernetesClient client() {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder()
                        .withAutoConfigure(false)
                        .withMasterUrl("http://small.test")
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .withHttpClientFactory(this)
                .build();
    }

    /** What a client has sent along. */
    public static String content(StandardHttpRequest request) {
        StandardHttpRequest.BodyContent body = request.body();
        if (body == null) {
            return "";
        }
        return body instanceof StandardHttpRequest.ByteArrayBodyContent bytes
                ? new String(bytes.getContent(), StandardCharsets.UTF_8)
                : ((StandardHttpRequest.StringBodyContent) body).getContent();
    }

    @Override
    public ClientBuilder newBuilder() {
        return new ClientBuilder(this);
    }

    private static final class ClientBuilder
            extends StandardHttpClientBuilder<Client, LoopbackHttpClient, ClientBuilder> {
        ClientBuilder(LoopbackHttpClient loopback) {
            super(loopback);
        }

        @Override
        public Client build() {
            return new Client(this, client == null ? new AtomicBoolean() : client.getClosed(), clientFactory);
        }

        @Override
        protected ClientBuilder newInstance(LoopbackHttpClient loopback) {
            return new ClientBuilder(loopback);
        }
    }

    private static final class Client extends StandardHttpClient<Client, LoopbackHttpClient, ClientBuilder> {
        private final LoopbackHttpClient loopback;

        Client(ClientBuilder builder, AtomicBoolean closed, LoopbackHttpClient loopback) {
            super(builder, closed);
            this.loopback = loopback;
        }

        @Override
        public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
                StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            Answer answer = loopback.server.apply(request);
            return CompletableFuture.completedFuture(new Response(request, answer.code(), new Body(answer, consumer)));
        }

        @Override
        public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
                StandardWebSocketBuilder builder, WebSocket.Listener listener) {
            return CompletableFuture.failedFuture(new UnsupportedOperationException());
        }

        @Override
        protected void doClose() {
            // nothing is open
        }
    }

    private record Response(HttpRequest request, int code, AsyncBody body) implements HttpResponse<AsyncBody> {
        @Override
        public Optional<HttpResponse<?>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public List<String> headers(String key) {
            return headers().getOrDefault(key, List.of());
        }

        @Override
        public Map<String, List<String>> headers() {
            return Map.of("Content-Type", List.of("application/json"));
        }
    }

    private static final class Body implements AsyncBody {
        private final Answer answer;
        private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private boolean begun;

        Body(Answer answer, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            this.answer = answer;
            this.consumer = consumer;
        }

        /** Consumers ask for more from within. */
        @Override
        public void consume() {
            if (begun) {
                return;
            }
            begun = true;
            if (answer.stream().isPresent()) {
                answer.stream().get().accept(this::send);
            } else {
                send(answer.body());
                done.complete(null);
            }
        }

        private void send(String text) {
            try {
                consumer.consume(List.of(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))), this);
            } catch (Exception e) {
                done.completeExceptionally(e);
            }
        }

        @Override
        public CompletableFuture<Void> done() {
            return done;
        }

        @Override
        public void cancel() {
            done.cancel(false);
        }
    }
}
