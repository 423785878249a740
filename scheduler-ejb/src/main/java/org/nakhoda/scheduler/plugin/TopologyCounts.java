package org.nakhoda.scheduler.plugin;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** A count over the cluster by {@link TopologyDomainCounts}, which also holds for a node that is imagined with other pods than it has. */
final class TopologyCounts {
    private final BiConsumer<NodeInfo, TopologyDomainCounts> counting;
    private final TopologyDomainCounts actual;

    /** @param counting adds what is on one node */
    TopologyCounts(List<NodeInfo> nodes, BiConsumer<NodeInfo, TopologyDomainCounts> counting) {
        this.counting = counting;
        this.actual = TopologyDomainCounts.of(nodes, counting);
    }

    boolean isEmpty() {
        return actual.isEmpty();
    }

    /** @param reading a sum of some of the domains */
    long read(NodeInfo node, ToLongFunction<TopologyDomainCounts> reading) {
        long sum = reading.applyAsLong(actual);
        return node.actual() == node
                ? sum
                : sum
                        + reading.applyAsLong(TopologyDomainCounts.of(List.of(node), counting))
                        - reading.applyAsLong(TopologyDomainCounts.of(List.of(node.actual()), counting));
    }
}
