package org.nakhoda.apiserver.registry.history;

import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.config.backup.WriteOrigin;
import tools.jackson.databind.JsonNode;

/**
 * An object as another one names it: as its owner, or as what an Event is about. By name and not by uid, as the history follows
 * a name through all objects that had it.
 *
 * @param namespace empty for a kind that has none
 */
record ReferencedObjectName(String group, String kind, String namespace, String name) {
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /**
     * @param reference an OwnerReference or an ObjectReference
     * @param namespace that is meant if the kind has namespaces
     */
    static ReferencedObjectName by(JsonNode reference, String namespace, Catalogue catalogue) {
        boolean namespaced =
                type(reference, catalogue).map(ResourceType::namespaced).orElse(true);
        return new ReferencedObjectName(
                group(reference),
                reference.path("kind").asString(""),
                namespaced ? namespace : "",
                reference.path("name").asString(""));
    }

    /** The kind that a reference names, if it is served in that version. */
    static Optional<ResourceType> type(JsonNode reference, Catalogue catalogue) {
        String apiVersion = reference.path("apiVersion").asString("");
        String version = apiVersion.isEmpty() ? "v1" : apiVersion.substring(apiVersion.indexOf('/') + 1);
        return catalogue.byKind(
                group(reference), version, reference.path("kind").asString(""));
    }

    private static String group(JsonNode reference) {
        String apiVersion = reference.path("apiVersion").asString("");
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    /** As {@link WriteOrigin#parent}: FNV-1a of the four parts. It stands in databases and backups, and must never change. */
    long asParent() {
        long hash = FNV_BASIS;
        for (String part : List.of(group, kind, namespace, name)) {
            for (int i = 0; i < part.length(); i++) {
                hash = (hash ^ part.charAt(i)) * FNV_PRIME;
            }
            hash = (hash ^ '/') * FNV_PRIME;
        }
        return hash == WriteOrigin.NO_PARENT ? 1 : hash;
    }
}
