package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.registry.VirtualResourceHandler;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** NodeMetrics and PodMetrics of the nodes and pods that there are and that have figures, with the labels of those. */
final class MetricsApiObjectBuilder implements VirtualResourceHandler.Source {
    private final ClusterStore store;
    private final ResourceMetricsCache measurements;
    private final InstantSource clock;

    MetricsApiObjectBuilder(ClusterStore store, ResourceMetricsCache measurements, InstantSource clock) {
        this.store = store;
        this.measurements = measurements;
        this.clock = clock;
    }

    @Override
    public Optional<ObjectNode> get(ResourceType type, String namespace, String name) {
        return store.get(new ResourceKey(measured(type), namespace, name)).flatMap(this::metrics);
    }

    @Override
    public List<ObjectNode> list(ResourceType type, String namespace) {
        return store.list(measured(type), namespace).objects().stream()
                .map(this::metrics)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Both groups call them nodes and pods. */
    private static GroupResource measured(ResourceType type) {
        return GroupResource.core(type.resource().resource());
    }

    private Optional<ObjectNode> metrics(StoredObject measured) {
        Instant now = clock.instant();
        if (measured.key().resource().equals(ReadyNodes.RESOURCE)) {
            return measurements.node(measured.key().name(), now).map(usage -> {
                ObjectNode object = object(measured, usage, now);
                object.set("usage", usage.json());
                return object;
            });
        }
        PodName pod = new PodName(measured.key().namespace(), measured.key().name());
        String node = measured.fields().getOrDefault("spec.nodeName", "");
        return measurements.pod(node, pod, now).map(usages -> pod(measured, usages, now));
    }

    private static ObjectNode pod(StoredObject pod, Map<String, ResourceUsage> usages, Instant now) {
        ResourceUsage oldest = usages.values().stream()
                .min(Comparator.comparing(ResourceUsage::time))
                .orElseThrow();
        ObjectNode object = object(pod, oldest, now);
        ArrayNode containers = object.putArray("containers");
        usages.forEach((name, usage) -> containers.addObject().put("name", name).set("usage", usage.json()));
        return object;
    }

    private static ObjectNode object(StoredObject measured, ResourceUsage usage, Instant now) {
        ObjectNode object = Json.object();
        ObjectNode metadata =
                object.putObject("metadata").put("name", measured.key().name());
        if (!measured.key().namespace().isEmpty()) {
            metadata.put("namespace", measured.key().namespace());
        }
        metadata.put("creationTimestamp", text(now));
        if (!measured.labels().isEmpty()) {
            measured.labels().forEach(metadata.putObject("labels")::put);
        }
        return object.put("timestamp", text(usage.time())).put("window", usage.windowText());
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
