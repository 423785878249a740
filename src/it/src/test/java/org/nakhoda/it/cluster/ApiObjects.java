package org.nakhoda.it.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Yaml;
import tools.jackson.databind.JsonNode;

/** Objects of built-in kinds that a test creates on a shared cluster; closing deletes them in reverse order. */
public final class ApiObjects implements AutoCloseable {
    private final ApiCaller administrator;
    private final Deque<String> created = new ArrayDeque<>();

    public ApiObjects(ApiCaller administrator) {
        this.administrator = administrator;
    }

    /** A resource file beside a class, in which each {@code ${name}} is replaced by its value. */
    public static String read(Class<?> owner, String file, Map<String, String> values) {
        try (InputStream in = owner.getResourceAsStream(file)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (Map.Entry<String, String> value : values.entrySet()) {
                text = text.replace("${" + value.getKey() + "}", value.getValue());
            }
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates the object of each YAML document. */
    public void create(String yaml) {
        for (String document : yaml.split("(?m)^---\n")) {
            JsonNode object = Yaml.parse(document);
            if (object.isObject()) {
                String collection = collection(object);
                administrator.send("POST", collection, object.toString()).json();
                created.push(collection + "/" + object.at("/metadata/name").asString());
            }
        }
    }

    private static String collection(JsonNode object) {
        String apiVersion = object.path("apiVersion").asString();
        int slash = apiVersion.indexOf('/');
        ResourceType type = BuiltinCatalogue.instance()
                .byKind(
                        slash < 0 ? "" : apiVersion.substring(0, slash),
                        apiVersion.substring(slash + 1),
                        object.path("kind").asString())
                .orElseThrow();
        return (slash < 0 ? "/api/" : "/apis/") + apiVersion
                + (type.namespaced()
                        ? "/namespaces/" + object.at("/metadata/namespace").asString()
                        : "")
                + "/" + type.resource().resource();
    }

    @Override
    public void close() {
        while (!created.isEmpty()) {
            String path = created.pop();
            administrator.send("DELETE", path + "?gracePeriodSeconds=0&propagationPolicy=Background", "");
        }
    }
}
