package org.nakhoda.api.builtin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.nakhoda.api.catalogue.Conversion;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What {@code ?excerpt=network} leaves of the objects that every node lists and watches: the fields on which routes, Service rules and DNS
 * depend. A change of other fields, such as a node's heartbeat, reaches no such watcher.
 */
public final class NetworkExcerpts {
    public static final String PARAMETER = "excerpt";
    public static final String NETWORK = "network";

    /** For a request's query. A server that does not know it sends whole objects. */
    public static final String QUERY = PARAMETER + "=" + NETWORK;

    /** The annotation of an EndpointSlice from which service proxies measure their latency. */
    public static final String TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time";

    public static final Set<String> NODE_LABELS =
            Set.of("topology.kubernetes.io/zone", "node.kubernetes.io/exclude-from-external-load-balancers");
    public static final Set<String> NODE_CONDITIONS = Set.of("Ready", "NetworkUnavailable");

    private static final List<String> METADATA =
            List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "labels");

    private static final Map<GroupResource, ResourceType> TYPES = Map.ofEntries(
            excerpt(GroupResource.core("nodes"), NetworkExcerpts::trimNode),
            excerpt(GroupResource.core("services"), NetworkExcerpts::trimService),
            excerpt(new GroupResource("discovery.k8s.io", "endpointslices"), NetworkExcerpts::trimSlice));

    private NetworkExcerpts() {}

    /** Empty for a resource that has no such excerpt. */
    public static Optional<ResourceType> of(GroupResource resource) {
        return Optional.ofNullable(TYPES.get(resource));
    }

    private static Map.Entry<GroupResource, ResourceType> excerpt(GroupResource resource, Consumer<ObjectNode> trim) {
        ResourceType whole = BuiltinCatalogue.instance().storage(resource).orElseThrow();
        return Map.entry(resource, whole.excerpted(new Excerpt(resource, trim)));
    }

    private static void trimNode(ObjectNode node) {
        ObjectNode metadata = node.withObjectProperty("metadata").retain(METADATA);
        metadata.withObjectProperty("labels").retain(NODE_LABELS);
        node.withObjectProperty("spec").retain("podCIDR", "podCIDRs");
        ObjectNode status = node.withObjectProperty("status").retain("addresses", "conditions");
        List<ObjectNode> conditions = new ArrayList<>();
        for (ObjectNode condition : JsonTreeAccessors.objects(status, "conditions")) {
            if (NODE_CONDITIONS.contains(JsonTreeAccessors.text(condition, "type"))) {
                conditions.add(condition.retain("type", "status"));
            }
        }
        status.putArray("conditions").addAll(conditions);
    }

    private static void trimService(ObjectNode service) {
        ObjectNode metadata = service.withObjectProperty("metadata").without("managedFields");
        if (metadata.get("annotations") instanceof ObjectNode annotations) {
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        }
    }

    private static void trimSlice(ObjectNode slice) {
        ObjectNode metadata = slice.withObjectProperty("metadata");
        JsonNode triggerTime = metadata.path("annotations").path(TRIGGER_TIME);
        metadata.retain(METADATA);
        if (triggerTime.isString()) {
            metadata.putObject("annotations").set(TRIGGER_TIME, triggerTime);
        }
        JsonTreeAccessors.objects(slice, "endpoints")
                .forEach(endpoint -> endpoint.remove(List.of("targetRef", "zone")));
    }

    private record Excerpt(GroupResource storedAs, Consumer<ObjectNode> trim) implements Conversion {
        @Override
        public boolean isExcerpt() {
            return true;
        }

        @Override
        public ObjectNode fromStorage(ObjectNode stored) {
            ObjectNode excerpt = stored.deepCopy();
            trim.accept(excerpt);
            return excerpt;
        }

        @Override
        public ObjectNode toStorage(ObjectNode object) {
            throw new UnsupportedOperationException("an excerpt cannot be stored");
        }
    }
}
