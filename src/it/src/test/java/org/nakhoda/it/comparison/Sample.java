package org.nakhoda.it.comparison;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceExposure;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Yaml;
import tools.jackson.databind.node.ObjectNode;

/** A sound object with many fields of its kind, from {@code samples.yaml}. */
record Sample(ResourceType type, ObjectNode object) {
    static final String NAMESPACE = "default";

    static List<Sample> all() {
        try (InputStream in = Sample.class.getResourceAsStream("samples.yaml")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            List<Sample> samples = new ArrayList<>();
            for (String document : text.split("\n---\n")) {
                if (Yaml.parse(document) instanceof ObjectNode object) {
                    samples.add(of(object));
                }
            }
            return samples;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Sample of(ObjectNode object) {
        String apiVersion = object.path("apiVersion").asString();
        int slash = apiVersion.indexOf('/');
        ResourceType type = BuiltinCatalogue.instance()
                .byKind(
                        slash < 0 ? "" : apiVersion.substring(0, slash),
                        apiVersion.substring(slash + 1),
                        object.path("kind").asString())
                .orElseThrow();
        return new Sample(type, object);
    }

    /** What the report calls the kind: where there are several of a name, the version tells them apart. */
    String kind() {
        boolean alone = BuiltinCatalogue.instance().all().stream()
                        .filter(other -> other.kind().equals(type.kind()))
                        .count()
                == 1;
        return alone ? type.kind() : type.kind() + "(" + type.apiVersion() + ")";
    }

    String name() {
        return object.path("metadata").path("name").asString();
    }

    String collection() {
        return (type.group().isEmpty() ? "/api/" : "/apis/" + type.group() + "/") + type.version()
                + (type.namespaced() ? "/namespaces/" + NAMESPACE : "") + "/"
                + type.resource().resource();
    }

    /** @param more subresource and query */
    ComparisonRequest about(String topic, String place, String variant, String method, String more) {
        return ComparisonRequest.of(kind(), topic, place, variant, method, collection() + "/" + name() + more);
    }

    /** To the collection. */
    ComparisonRequest toAll(String topic, String place, String variant, String method, String query) {
        return ComparisonRequest.of(kind(), topic, place, variant, method, collection() + query);
    }

    /** Whether there are objects of the kind; others are only asked. */
    boolean isStored() {
        return type.exposure() == ResourceExposure.STORED;
    }
}
