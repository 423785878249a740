package org.nakhoda.node.peers;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nakhoda.api.builtin.NetworkExcerpts;
import org.nakhoda.client.informer.InformerEvent;

/**
 * The cluster's Nodes, each reduced to the fields that routes, Service rules and load balancers depend on. Reading all of them decodes nothing,
 * and a status heartbeat reaches no handler. Thread-safe.
 */
public final class NodeSummaries {
    public static final String ZONE = "topology.kubernetes.io/zone";
    public static final String EXCLUDED_FROM_BALANCERS = "node.kubernetes.io/exclude-from-external-load-balancers";

    private final Map<String, Node> summaries = new ConcurrentHashMap<>();
    private final List<Consumer<InformerEvent<Node>>> handlers = new CopyOnWriteArrayList<>();

    /** Takes the events of the Node informer, one at a time. */
    public void update(InformerEvent<Node> change) {
        String name = change.latest().getMetadata().getName();
        Optional<Node> after = change.after().map(NodeSummaries::summary);
        Optional<Node> before = get(name);
        if (!before.equals(after)) {
            summaries.compute(name, (key, old) -> after.orElse(null));
            handlers.forEach(handler -> handler.accept(new InformerEvent<>(before, after)));
        }
    }

    /** The handler is called for each later change of a summary, and does not block. */
    public void onChange(Consumer<InformerEvent<Node>> handler) {
        handlers.add(handler);
    }

    public Optional<Node> get(String name) {
        return Optional.ofNullable(summaries.get(name));
    }

    public List<Node> all() {
        return List.copyOf(summaries.values());
    }

    private static Node summary(Node node) {
        Node summary = new Node();
        summary.setMetadata(summary(node.getMetadata()));
        if (node.getSpec() != null) {
            summary.setSpec(new NodeSpec());
            summary.getSpec().setPodCIDR(node.getSpec().getPodCIDR());
            summary.getSpec().setPodCIDRs(node.getSpec().getPodCIDRs());
        }
        if (node.getStatus() != null) {
            summary.setStatus(new NodeStatus());
            summary.getStatus().setAddresses(node.getStatus().getAddresses());
            summary.getStatus()
                    .setConditions(node.getStatus().getConditions().stream()
                            .filter(condition -> condition.getType() != null
                                    && NetworkExcerpts.NODE_CONDITIONS.contains(condition.getType()))
                            .filter(condition -> "True".equals(condition.getStatus()))
                            .map(NodeSummaries::summary)
                            .toList());
        }
        return summary;
    }

    private static ObjectMeta summary(ObjectMeta metadata) {
        ObjectMeta summary = new ObjectMeta();
        summary.setName(metadata.getName());
        summary.setUid(metadata.getUid());
        summary.setCreationTimestamp(metadata.getCreationTimestamp());
        summary.setDeletionTimestamp(metadata.getDeletionTimestamp());
        if (metadata.getLabels() != null) {
            summary.setLabels(NetworkExcerpts.NODE_LABELS.stream()
                    .filter(label -> metadata.getLabels().get(label) != null)
                    .collect(Collectors.toUnmodifiableMap(label -> label, metadata.getLabels()::get)));
        }
        return summary;
    }

    private static NodeCondition summary(NodeCondition condition) {
        NodeCondition summary = new NodeCondition();
        summary.setType(condition.getType());
        summary.setStatus(condition.getStatus());
        return summary;
    }
}
