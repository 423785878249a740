package org.nakhoda.controllers.scale;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.nakhoda.client.write.ObjectPath;
import org.nakhoda.client.write.UntypedObjectClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes {@code scale} subresources. */
public final class ScaleClient {
    private final UntypedObjectClient objects;

    /** The resource of a kind, as it stands in URLs, by version and kind. */
    private final Map<String, String> plurals = new ConcurrentHashMap<>();

    public ScaleClient(KubernetesClient client) {
        this.objects = new UntypedObjectClient(client);
    }

    /**
     * The Scale of an object.
     *
     * @param apiVersion such as {@code apps/v1}
     * @return empty if there is no such object, or it has no scale
     */
    public Optional<JsonNode> of(String apiVersion, String kind, String namespace, String name) {
        return plural(apiVersion, kind)
                .flatMap(plural -> objects.get(ObjectPath.of(apiVersion, plural, namespace, name) + "/scale"));
    }

    /**
     * Asks for another number of replicas. Whatever else has changed in the object since then does not matter, so this loses
     * no race, except that it leaves a successor of the same name alone.
     *
     * @param scale as {@link #of} has returned it
     * @return false if there is no such object any more
     */
    public boolean resize(String apiVersion, String kind, String namespace, String name, JsonNode scale, int replicas) {
        ObjectNode wanted = (ObjectNode) scale.deepCopy();
        wanted.withObject("/metadata").remove("resourceVersion");
        wanted.withObject("/spec").put("replicas", replicas);
        return plural(apiVersion, kind)
                .flatMap(plural ->
                        objects.replace(ObjectPath.of(apiVersion, plural, namespace, name) + "/scale", wanted))
                .isPresent();
    }

    /** Whether the objects of a kind have a scale at all. */
    public boolean areServed(String apiVersion, String kind) {
        String scale = plural(apiVersion, kind).orElse("") + "/scale";
        return served(apiVersion)
                .anyMatch(resource -> scale.equals(resource.path("name").asString("")));
    }

    /** A kind as messages name it: {@code jobs.batch}. */
    public String resource(String apiVersion, String kind) {
        int slash = apiVersion.indexOf('/');
        return plural(apiVersion, kind).orElse(kind) + (slash < 0 ? "" : "." + apiVersion.substring(0, slash));
    }

    /** The resources of a version, and their subresources. */
    private Stream<JsonNode> served(String apiVersion) {
        return objects.get(ObjectPath.version(apiVersion)).stream()
                .flatMap(version -> version.path("resources").valueStream());
    }

    /** The resource of a kind as it stands in URLs; empty if the cluster has no such kind. */
    public Optional<String> plural(String apiVersion, String kind) {
        String key = apiVersion + "/" + kind;
        String known = plurals.get(key);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<String> plural = served(apiVersion)
                .filter(resource -> kind.equals(resource.path("kind").asString("")))
                .map(resource -> resource.path("name").asString(""))
                .filter(name -> !name.contains("/"))
                .findFirst();
        plural.ifPresent(name -> plurals.put(key, name));
        return plural;
    }
}
