package org.nakhoda.it.clients;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** fabric8's typed calls, over the JDK's HTTP client. */
final class Fabric8Client implements Client {
    private final ThreadLocal<Step> sending = new ThreadLocal<>();
    private final Map<String, HttpResponse<?>> responses = new ConcurrentHashMap<>();
    private final KubernetesClient client;

    Fabric8Client(Target target) {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(target.server().toString())
                .withCaCertFile(target.authority().toString())
                .withNamespace(target.namespace())
                .withRequestRetryBackoffLimit(0)
                .withRequestTimeout((int) PATIENCE.toMillis())
                .build();
        client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(
                        http -> http.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, new Observer()))
                .build();
    }

    /** Adds a step's headers on the thread that sends it, and keeps the response, which comes on another. */
    private final class Observer implements Interceptor {
        private static final String OBJECT = "X-Object";

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            sending.get().headers().forEach(builder::setHeader);
            builder.setHeader(OBJECT, sending.get().name());
        }

        @Override
        public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> body) {
            responses.put(request.header(OBJECT), response);
        }
    }

    @Override
    public Answer send(Step step) {
        sending.set(step);
        String value = "";
        try {
            value = call(step).map(found -> found.getData().get("value")).orElse("");
        } catch (KubernetesClientException e) {
            if (e.getStatus() == null) {
                throw e;
            }
        }
        HttpResponse<?> response = responses.remove(step.name());
        // fabric8 does not tell the protocol, but passes on this header, which only HTTP/2 has
        return new Answer(response.code(), response.headers(":status").isEmpty() ? HTTP_1 : HTTP_2, value);
    }

    private Optional<ConfigMap> call(Step step) {
        ConfigMap body = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(step.name())
                .endMetadata()
                .addToData("value", step.value())
                .build();
        var map = client.configMaps().resource(body);
        return switch (step.verb()) {
            case "POST" -> Optional.of(map.create());
            // without a version, it would ask for the present one first
            case "PUT" -> Optional.of(map.lockResourceVersion("").update());
            case "DELETE" -> {
                map.delete();
                yield Optional.empty();
            }
            default -> Optional.ofNullable(map.get());
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
