package org.nakhoda.client.write;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.json.Json;
import tools.jackson.core.JacksonException;

/** The most frequent writes. The client library would decode each response, which these callers do not need. */
public final class ObjectWriter {

    private final KubernetesClient client;

    public ObjectWriter(KubernetesClient client) {
        this.client = client;
    }

    /**
     * @return the object's name, which the server may have generated
     * @throws KubernetesClientException as the client library does
     */
    public String create(HasMetadata object) {
        String collection = ObjectPath.collection(
                object.getApiVersion(), object.getPlural(), object.getMetadata().getNamespace());
        byte[] created = send("POST", collection, object);
        String name = object.getMetadata().getName();
        return name != null
                ? name
                : Json.parse(Json.cut("metadata", created).orElseThrow())
                        .path("name")
                        .asString();
    }

    /** @throws KubernetesClientException as the client library does */
    public void updateStatus(HasMetadata object) {
        send("PUT", ObjectPath.of(object) + "/status", object);
    }

    private byte[] send(String method, String path, HasMetadata object) {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(ObjectPath.url(client, path))
                .timeout(client.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS)
                .header("Accept", "application/json")
                .method(
                        method,
                        "application/json",
                        client.getKubernetesSerialization().asJson(object))
                .build();
        HttpResponse<byte[]> response;
        try {
            response = client.getHttpClient().sendAsync(request, byte[].class).join();
        } catch (CompletionException e) {
            throw new KubernetesClientException(method + " " + path + " failed", e.getCause());
        }
        if (!response.isSuccessful()) {
            String body = new String(response.body(), StandardCharsets.UTF_8);
            throw new KubernetesClientException(
                    method + " " + path + ": HTTP " + response.code() + " " + body, response.code(), status(body));
        }
        return response.body();
    }

    /** Null if a proxy has sent something else. */
    private Status status(String body) {
        try {
            return client.getKubernetesSerialization().unmarshal(body, Status.class);
        } catch (KubernetesClientException | JacksonException | IllegalArgumentException e) {
            return null;
        }
    }
}
