package org.nakhoda.scheduler.snapshot;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.nakhoda.api.selector.LabelSelector;

/** The cluster at one moment. */
public final class Snapshot {
    private static final int MOST_SELECTIONS = 1000;

    private final List<NodeInfo> nodes;
    private final NodeOrderAndImageIndex order;
    private final Map<String, Map<String, String>> namespaces;
    private final NominatedPods nominations;
    private final boolean anyTerms;
    private final Map<PodSelector, PodSelector> selections;

    /** @param selections goes on from one snapshot to the next */
    Snapshot(
            NodeInfo[] nodes,
            NodeOrderAndImageIndex order,
            Map<String, Map<String, String>> namespaces,
            NominatedPods nominations,
            boolean anyTerms,
            Map<PodSelector, PodSelector> selections) {
        this.nodes = Collections.unmodifiableList(Arrays.asList(nodes));
        this.order = order;
        this.namespaces = namespaces;
        this.nominations = nominations;
        this.anyTerms = anyTerms;
        this.selections = selections;
    }

    /** One of each zone in turn, so that any stretch of them has all zones. */
    public List<NodeInfo> nodes() {
        return nodes;
    }

    public Optional<NodeInfo> node(String name) {
        return Optional.ofNullable(order.positions().get(name)).map(nodes::get);
    }

    public int nodesWithImage(String image) {
        return order.images().getOrDefault(image, 0);
    }

    public Map<String, String> labelsOfNamespace(String name) {
        return namespaces.getOrDefault(name, Map.of());
    }

    List<String> namespaces(LabelSelector selector) {
        return namespaces.entrySet().stream()
                .filter(namespace -> selector.matches(namespace.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    public NominatedPods nominations() {
        return nominations;
    }

    /** False if no pod on a node has {@link PodAffinityTerms}. */
    public boolean anyTerms() {
        return anyTerms;
    }

    /** One instance for selections that are equal, by which {@link NodeInfo#count} knows them again. */
    public PodSelector shared(PodSelector selection) {
        if (selections.size() > MOST_SELECTIONS) {
            selections.clear();
        }
        return selections.computeIfAbsent(selection, Function.identity());
    }
}
