package org.nakhoda.controllers;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.patch.MergePatch;
import org.nakhoda.api.patch.StrategicMergePatch;
import org.nakhoda.api.schema.BuiltinSchemas;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.controllers.LoopbackHttpClient.Answer;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.controllers.pod.PodFixtures;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An API server without a network, whose watches tell nothing until the test says so: a controller's cache lags behind what it has
 * written for as long as the test wants. Everything runs on the test's thread.
 */
public final class LaggingApiServer {
    private record Event(String collection, String json) {}

    private final KubernetesClient client = new LoopbackHttpClient(this::answer).client();
    private final Map<String, ObjectNode> objects = new TreeMap<>();
    private final Map<String, Consumer<String>> watches = new HashMap<>();
    private final Queue<Event> untold = new ArrayDeque<>();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final List<String> log = new ArrayList<>();
    private final Map<String, String> refusals = new HashMap<>();
    private final Informers informers = new Informers(client, tasks::add);
    private final List<ReconcileObserver.Outcome> outcomes = new ArrayList<>();
    private int revision;

    /** Events are named after their time. */
    private long ticks;

    /** What controllers are made from. */
    public ControllerContext context() {
        return new ControllerContext(
                informers,
                account -> client,
                tasks::add,
                () -> PodFixtures.NOON.plusNanos(++ticks),
                (controller, outcome, took, depth) -> outcomes.add(outcome),
                new MetricRegistry(),
                new ControllerManagerConfig(Optional.empty(), Optional.empty(), Optional.empty()));
    }

    /** Starts a controller, which then sees all that there is. */
    public void start(ControllerRunner<?> controller) {
        informers.start();
        controller.start();
        work();
    }

    /** Lets the controllers do what they can with what they know. */
    public void work() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** Lets the watches tell all that has happened, and the controllers act upon it, until nothing happens any more. */
    public void catchUp() {
        work();
        while (!untold.isEmpty()) {
            tell(untold.element().collection);
        }
    }

    /** Lets one watch tell all that has happened until now, and the controllers act upon it, while the others still lag. */
    public void tell(String collection) {
        List<Event> due = untold.stream()
                .filter(event -> event.collection.equals(collection))
                .toList();
        untold.removeAll(due);
        due.forEach(event -> Optional.ofNullable(watches.get(collection)).ifPresent(watch -> watch.accept(event.json)));
        work();
    }

    /** Somebody makes an object or changes it. */
    public void put(HasMetadata object) {
        ObjectNode json = (ObjectNode) Json.parse(Serialization.asJson(object));
        String path = URI.create(ObjectPath.of(object)).getPath();
        store(path, json, objects.containsKey(path) ? "MODIFIED" : "ADDED");
    }

    /** An object is gone for good. */
    public void remove(String path) {
        ObjectNode last = objects.get(path);
        store(path, last, "DELETED");
        objects.remove(path);
    }

    /** Refuses creations in a collection from now on; without a message allows them again. */
    public void refuse(String collection, String message) {
        refusals.put(collection, message);
    }

    /** The objects of a collection, such as {@code /api/v1/pods}. */
    public List<JsonNode> all(String collection) {
        return objects.entrySet().stream()
                .filter(entry -> collection(entry.getKey()).equals(collection))
                .map(entry -> (JsonNode) entry.getValue())
                .toList();
    }

    /** All writes but events, as method and path. */
    public List<String> writes() {
        return List.copyOf(log);
    }

    /** How a controller's last run ended: but for {@code DONE} there will be another one. */
    public ReconcileObserver.Outcome lastOutcome() {
        return outcomes.get(outcomes.size() - 1);
    }

    /** Reason and message of what people were told. */
    public List<String> events() {
        return all("/api/v1/events").stream()
                .map(event -> event.path("reason").asString() + ": "
                        + event.path("message").asString())
                .toList();
    }

    /** Without the namespace and the name. */
    private static String collection(String path) {
        return path.replaceFirst("/namespaces/[^/]+", "").replaceFirst("/[^/]+$", "");
    }

    private void store(String path, ObjectNode object, String event) {
        ObjectNode metadata = object.withObject("/metadata");
        metadata.put("resourceVersion", Integer.toString(++revision));
        if (metadata.path("uid").asString("").isEmpty()) {
            metadata.put("uid", "uid-" + revision);
        }
        objects.put(path, object);
        String told = Json.object().put("type", event).set("object", object).toString();
        untold.add(new Event(collection(path), told + "\n"));
    }

    private Answer answer(StandardHttpRequest request) {
        String path = request.uri().getPath();
        if (request.method().equals("GET")) {
            return read(path, String.valueOf(request.uri().getQuery()));
        }
        if (!path.endsWith("/events")) {
            log.add(request.method() + " " + path);
        }
        String body = LoopbackHttpClient.content(request);
        return switch (request.method()) {
            case "POST" -> create(path, (ObjectNode) Json.parse(body));
            case "DELETE" -> delete(path);
            case "PUT" -> change(path, old -> (ObjectNode) Json.parse(body));
            default -> change(path, old -> patched(old, Json.parse(body), String.valueOf(request.getContentType())));
        };
    }

    private Answer read(String path, String query) {
        if (query.contains("watch=true")) {
            return new Answer(200, "", Optional.of(send -> watches.put(path, send)));
        }
        if (objects.containsKey(path)) {
            return new Answer(200, objects.get(path).toString());
        }
        if (!query.contains("limit=")) {
            return status(404, "NotFound", path + " not found");
        }
        ObjectNode list = Json.object();
        list.putObject("metadata").put("resourceVersion", Integer.toString(revision));
        ArrayNode items = list.putArray("items");
        all(path).forEach(items::add);
        untold.removeIf(event -> event.collection.equals(path));
        return new Answer(200, list.toString());
    }

    private static Answer status(int code, String reason, String message) {
        return new Answer(
                code,
                Json.object()
                        .put("kind", "Status")
                        .put("apiVersion", "v1")
                        .put("status", "Failure")
                        .put("reason", reason)
                        .put("message", message)
                        .put("code", code)
                        .toString());
    }

    private Answer create(String path, ObjectNode object) {
        ObjectNode metadata = object.withObject("/metadata");
        if (metadata.path("name").asString("").isEmpty()) {
            metadata.put("name", metadata.path("generateName").asString() + (revision + 1));
        }
        String at = path + "/" + metadata.path("name").asString();
        String refusal = refusals.get(collection(at));
        if (refusal != null) {
            return status(403, "Forbidden", refusal);
        }
        if (objects.containsKey(at)) {
            return status(409, "AlreadyExists", at + " already exists");
        }
        metadata.put("creationTimestamp", PodFixtures.NOON.toString());
        if (path.endsWith("/pods")) {
            object.putObject("status").put("phase", "Pending");
        }
        store(at, object, "ADDED");
        return new Answer(201, object.toString());
    }

    /** Pods are given time to end; the test removes them. */
    private Answer delete(String path) {
        ObjectNode object = objects.get(path);
        if (object == null) {
            return status(404, "NotFound", path + " not found");
        }
        if (collection(path).endsWith("/pods")) {
            object = object.deepCopy();
            object.withObject("/metadata").put("deletionTimestamp", Instant.EPOCH.toString());
            store(path, object, "MODIFIED");
        } else {
            remove(path);
        }
        return new Answer(200, object.toString());
    }

    private Answer change(String path, UnaryOperator<ObjectNode> change) {
        String at = path.replaceFirst("/status$", "");
        ObjectNode old = objects.get(at);
        if (old == null) {
            return status(404, "NotFound", at + " not found");
        }
        ObjectNode changed = change.apply(old.deepCopy());
        for (String precondition : List.of("uid", "resourceVersion")) {
            JsonNode wanted = changed.path("metadata").path(precondition);
            if (!wanted.isMissingNode() && !wanted.equals(old.path("metadata").path(precondition))) {
                return status(409, "Conflict", at + " has another " + precondition);
            }
        }
        if (path.endsWith("/status") && old.has("spec")) {
            changed.set("spec", old.get("spec"));
        }
        store(at, changed, "MODIFIED");
        return new Answer(200, changed.toString());
    }

    private static ObjectNode patched(ObjectNode old, JsonNode patch, String type) {
        if (type.startsWith(MergePatch.MEDIA_TYPE)) {
            return (ObjectNode) new MergePatch(patch).apply(old);
        }
        String version = old.path("apiVersion")
                .asString()
                .replaceFirst("^v1$", "core/v1")
                .replace('/', '.');
        String schema = "io.k8s.api." + version + "." + old.path("kind").asString();
        return (ObjectNode) new StrategicMergePatch(patch, BuiltinSchemas.of(schema)).apply(old);
    }
}
