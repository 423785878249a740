package org.nakhoda.apiserver.registry.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.HistoryFilter;
import org.nakhoda.db.store.HistoryReader;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Finds all that an object owns or owned, through any depth. The history knows one owner of each write, the controller's or else
 * the first; the objects that are there now are asked for all of theirs, and for those that have not changed for long.
 */
final class OwnedObjectFinder {
    /** Names and keys are bounded in length, so this bounds the memory of a tree. */
    private static final int LARGEST = 100_000;

    private final ClusterStore store;
    private final Catalogue catalogue;

    OwnedObjectFinder(ClusterStore store, Catalogue catalogue) {
        this.store = store;
        this.catalogue = catalogue;
    }

    /** The object and the Events about it. Unlike its children, which the filter lets pass too, they are of another resource. */
    HistoryFilter.Family alone(HistoryQueryTarget subject) {
        return new HistoryFilter.Family(
                Set.of(subject.key()),
                subject.type()
                        .map(type -> Set.of(asParent(type, subject.key())))
                        .orElse(Set.of()));
    }

    HistoryFilter.Family tree(HistoryQueryTarget subject, HistoryReader past) {
        Map<Long, List<ResourceKey>> present = presentChildren(subject.key().namespace());
        Set<ResourceKey> keys = new HashSet<>(Set.of(subject.key()));
        Set<Long> parents = new HashSet<>(alone(subject).parents());
        Set<Long> generation = Set.copyOf(parents);
        while (!generation.isEmpty()) {
            Set<ResourceKey> children = new HashSet<>(past.children(generation, LARGEST));
            for (Long parent : generation) {
                List<ResourceKey> there = present.getOrDefault(parent, List.of());
                keys.addAll(there);
                children.addAll(there);
            }
            if (parents.size() + children.size() >= LARGEST) {
                throw ApiException.badRequest(
                        "tree: the object has owned " + LARGEST + " or more objects; query one of them, or omit tree");
            }
            generation = new HashSet<>();
            for (ResourceKey child : children) {
                Optional<Long> parent = catalogue
                        .storage(child.resource())
                        .filter(type -> !child.resource().equals(WriteOriginIndexer.EVENTS))
                        .map(type -> asParent(type, child));
                if (parent.isPresent() && parents.add(parent.get())) {
                    generation.add(parent.get());
                }
            }
        }
        return new HistoryFilter.Family(keys, parents);
    }

    private static long asParent(ResourceType type, ResourceKey key) {
        return new ReferencedObjectName(key.resource().group(), type.kind(), key.namespace(), key.name()).asParent();
    }

    /** @param namespace empty for everywhere */
    private Map<Long, List<ResourceKey>> presentChildren(String namespace) {
        Set<GroupResource> resources =
                catalogue.all().stream().map(ResourceType::storageResource).collect(Collectors.toSet());
        resources.remove(WriteOriginIndexer.EVENTS);
        Map<Long, List<ResourceKey>> children = new HashMap<>();
        for (GroupResource resource : resources) {
            for (StoredObject object : store.list(resource, namespace).objects()) {
                for (JsonNode owner : owners(object.json())) {
                    long parent = ReferencedObjectName.by(owner, object.key().namespace(), catalogue)
                            .asParent();
                    children.computeIfAbsent(parent, none -> new ArrayList<>()).add(object.key());
                }
            }
        }
        return children;
    }

    /** Reads no further than it has to: metadata stands early in a stored object, and managedFields last in that. */
    private static JsonNode owners(byte[] object) {
        try (JsonParser parser = Json.parser(object)) {
            parser.nextToken();
            return reach(parser, "metadata") && reach(parser, "ownerReferences")
                    ? parser.readValueAsTree()
                    : MissingNode.getInstance();
        }
    }

    private static boolean reach(JsonParser parser, String wanted) {
        while (parser.nextToken() == JsonToken.PROPERTY_NAME
                && !parser.currentName().equals("managedFields")) {
            boolean found = parser.currentName().equals(wanted);
            parser.nextToken();
            if (found) {
                return true;
            }
            parser.skipChildren();
        }
        return false;
    }
}
