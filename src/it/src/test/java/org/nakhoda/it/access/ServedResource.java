package org.nakhoda.it.access;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A resource or subresource as discovery lists it.
 *
 * @param name such as {@code pods} or {@code pods/log}
 * @param bodyVersion the apiVersion of its kind, which may be another group's for a subresource
 */
record ServedResource(
        String groupVersion, String name, boolean namespaced, String bodyVersion, String kind, List<String> verbs) {

    static ServedResource of(String groupVersion, JsonNode listed) {
        String group = listed.path("group").asString("");
        String version = listed.path("version").asString("");
        return new ServedResource(
                groupVersion,
                listed.path("name").asString(),
                listed.path("namespaced").asBoolean(),
                version.isEmpty() ? groupVersion : group.isEmpty() ? version : group + "/" + version,
                listed.path("kind").asString(),
                listed.path("verbs").valueStream().map(JsonNode::asString).toList());
    }

    /** The API group, or {@code core}. */
    String group() {
        return groupVersion.contains("/") ? groupVersion.substring(0, groupVersion.indexOf('/')) : "core";
    }

    String resource() {
        return name.replaceFirst("/.*", "");
    }

    /** With its leading slash; empty for the resource itself. */
    String subresource() {
        return name.substring(resource().length());
    }

    /** @param namespace empty for all namespaces */
    String collection(String namespace) {
        return (groupVersion.contains("/") ? "/apis/" : "/api/") + groupVersion
                + (namespaced && !namespace.isEmpty() ? "/namespaces/" + namespace : "") + "/" + resource();
    }
}
