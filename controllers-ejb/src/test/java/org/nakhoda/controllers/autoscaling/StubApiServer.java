package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.json.Json;
import org.nakhoda.controllers.LoopbackHttpClient;
import tools.jackson.databind.JsonNode;

/** An API server without a network: answers what it was told, keeps what is put, and remembers all writes. */
public final class StubApiServer {
    public record Write(String method, String path, JsonNode body) {}

    private static final LoopbackHttpClient.Answer NOT_FOUND = new LoopbackHttpClient.Answer(404, "{}");

    private final Map<String, String> objects = new HashMap<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<String> queries = new ArrayList<>();
    private String refused = "";

    public void serve(String path, String json) {
        objects.put(path, json);
    }

    /** Refuses writes to paths that end so. */
    public void refuse(String end) {
        refused = end;
    }

    /** All that was written, in order. */
    public List<Write> writes() {
        return List.copyOf(writes);
    }

    /** The writes to a path that ends so, in order. */
    public List<JsonNode> writesTo(String end) {
        return writes.stream()
                .filter(write -> write.path.endsWith(end))
                .map(Write::body)
                .toList();
    }

    /** Path and query of all that was read. */
    public List<String> reads() {
        return queries;
    }

    public KubernetesClient client() {
        return new LoopbackHttpClient(this::answer).client();
    }

    private LoopbackHttpClient.Answer answer(StandardHttpRequest request) {
        String path = request.uri().getRawPath();
        if (request.method().equals("GET")) {
            queries.add(
                    request.uri().getQuery() == null
                            ? path
                            : path + "?" + request.uri().getQuery());
            return found(objects.get(path));
        }
        if (!refused.isEmpty() && path.endsWith(refused)) {
            return NOT_FOUND;
        }
        String body = LoopbackHttpClient.content(request);
        JsonNode sent = Json.parse(body);
        String name = sent.path("metadata").path("name").asString("");
        if (request.method().equals("POST") && !name.isEmpty() && objects.containsKey(path + "/" + name)) {
            return new LoopbackHttpClient.Answer(409, "{}");
        }
        writes.add(new Write(request.method(), path, sent));
        if (request.method().equals("PUT")) {
            objects.put(path, body);
        }
        return found(request.method().equals("PATCH") ? objects.getOrDefault(path, body) : body);
    }

    private static LoopbackHttpClient.Answer found(String body) {
        return body == null ? NOT_FOUND : new LoopbackHttpClient.Answer(200, body);
    }
}
