package org.nakhoda.client.write;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

/** Reads and writes objects of any kind by their path, as JSON trees. */
public final class UntypedObjectClient {
    /** For a DELETE's query: what the object owns goes, too, also for the kinds that leave it by default. */
    public static final String WITH_DEPENDENTS = "propagationPolicy=Background";

    private final KubernetesClient client;

    public UntypedObjectClient(KubernetesClient client) {
        this.client = client;
    }

    /** @return empty if there is no such object */
    public Optional<JsonNode> get(String path) {
        return send(request(path));
    }

    /**
     * Shows every object of a collection, one after the other: the list is asked for in pages, and never in memory whole.
     *
     * @param collection its path
     * @return false if there is no such collection
     */
    public boolean each(String collection, Consumer<JsonNode> reader) {
        String next = "";
        do {
            Optional<JsonNode> page = get(collection + portion(next));
            if (page.isEmpty()) {
                return false;
            }
            page.get().path("items").forEach(reader);
            next = continuation(page.get());
        } while (!next.isEmpty());
        return true;
    }

    /**
     * Deletes all objects of a collection that may be deleted now, in portions, and then what they own. Those that wait for
     * something are still there.
     */
    public void deleteAll(String collection) {
        String next = "";
        do {
            String answer = client.raw(collection + portion(next) + "&" + WITH_DEPENDENTS, "DELETE", null);
            next = answer == null ? "" : continuation(Json.parse(answer));
        } while (!next.isEmpty());
    }

    private static String portion(String continuation) {
        return "?" + ObjectPath.PAGE + (continuation.isEmpty() ? "" : "&continue=" + continuation);
    }

    private static String continuation(JsonNode list) {
        return list.path("metadata").path("continue").asString("");
    }

    /**
     * A JSON merge patch (RFC 7386).
     *
     * @return the object as it is now; empty if there is no such object
     * @throws KubernetesClientException for any other refusal
     */
    public Optional<JsonNode> mergePatch(String path, JsonNode patch) {
        return send("PATCH", path, "application/merge-patch+json", patch);
    }

    /** The same with a strategic merge patch, in which lists such as conditions are merged by their keys. */
    public Optional<JsonNode> strategicPatch(String path, JsonNode patch) {
        return send("PATCH", path, "application/strategic-merge-patch+json", patch);
    }

    /**
     * A POST.
     *
     * @return the server's answer; empty if there is no such path
     * @throws KubernetesClientException for any other refusal
     */
    public Optional<JsonNode> create(String path, JsonNode object) {
        return send("POST", path, "application/json", object);
    }

    /**
     * A PUT: the server has the object as given. Without a {@code resourceVersion} it replaces whatever is there.
     *
     * @return the object as it is now; empty if there is no such object
     * @throws KubernetesClientException for any other refusal
     */
    public Optional<JsonNode> replace(String path, JsonNode object) {
        return send("PUT", path, "application/json", object);
    }

    private Optional<JsonNode> send(String method, String path, String type, JsonNode body) {
        return send(request(path).method(method, type, new String(Json.bytes(body), StandardCharsets.UTF_8)));
    }

    private HttpRequest.Builder request(String path) {
        return client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(ObjectPath.url(client, path))
                .header("Accept", "application/json");
    }

    private Optional<JsonNode> send(HttpRequest.Builder request) {
        HttpRequest built = request.build();
        HttpResponse<byte[]> response;
        try {
            response = client.getHttpClient().sendAsync(built, byte[].class).join();
        } catch (CompletionException e) {
            throw new KubernetesClientException(built.method() + " " + built.uri() + " failed", e.getCause());
        }
        if (response.code() == HttpURLConnection.HTTP_NOT_FOUND) {
            return Optional.empty();
        }
        if (!response.isSuccessful()) {
            throw new KubernetesClientException(
                    built.method() + " " + built.uri().getPath() + ": HTTP " + response.code() + " "
                            + new String(response.body(), StandardCharsets.UTF_8),
                    response.code(),
                    null);
        }
        return Optional.of(Json.parse(response.body()));
    }
}
