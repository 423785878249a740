package org.nakhoda.scheduler.snapshot;

import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.meta.NodeAgents;
import org.nakhoda.client.pod.ResourceQuantities;

/**
 * What scheduling looks at in a node. Heartbeats change nothing of it.
 *
 * @param allocatable nothing until its agent has said so
 * @param images their sizes, by each of their names
 * @param features those that its agent declares
 */
public record NodeAttributes(
        String name,
        Map<String, String> labels,
        List<Taint> taints,
        boolean unschedulable,
        ResourceAmounts allocatable,
        long allowedPods,
        Map<String, Long> images,
        Set<String> features,
        boolean stockKubelet) {
    public static final String HOSTNAME = "kubernetes.io/hostname";
    public static final String ZONE = "topology.kubernetes.io/zone";

    public static NodeAttributes of(Node node) {
        NodeSpec spec = Objects.requireNonNullElseGet(node.getSpec(), NodeSpec::new);
        NodeStatus status = Objects.requireNonNullElseGet(node.getStatus(), NodeStatus::new);
        ResourceList amounts = ResourceQuantities.of(status.getAllocatable());
        Map<String, Long> images = new HashMap<>();
        for (ContainerImage image : status.getImages()) {
            image.getNames().forEach(name -> images.put(name, Objects.requireNonNullElse(image.getSizeBytes(), 0L)));
        }
        return new NodeAttributes(
                node.getMetadata().getName(),
                Collections.unmodifiableMap(new HashMap<>(node.getMetadata().getLabels())),
                List.copyOf(spec.getTaints()),
                Boolean.TRUE.equals(spec.getUnschedulable()),
                ResourceAmounts.of(amounts),
                amounts.get(ResourceAmounts.PODS).value(),
                Map.copyOf(images),
                Set.copyOf(status.getDeclaredFeatures()),
                NodeAgents.runsStockKubelet(node));
    }

    public NodeAttributes cordoned() {
        return new NodeAttributes(name, labels, taints, true, allocatable, allowedPods, images, features, stockKubelet);
    }

    /** A new machine of the same kind: without images, and without the taints that tell of this one's state. */
    public NodeAttributes twin(String other) {
        Map<String, String> own = new HashMap<>(labels);
        own.put(HOSTNAME, other);
        List<Taint> lasting = taints.stream()
                .filter(taint -> !taint.getKey().startsWith("node.kubernetes.io/"))
                .toList();
        return new NodeAttributes(
                other, own, lasting, false, allocatable, allowedPods, Map.of(), features, stockKubelet);
    }

    /** Empty if it is in none. */
    public String zone() {
        return labels.getOrDefault(ZONE, "");
    }
}
