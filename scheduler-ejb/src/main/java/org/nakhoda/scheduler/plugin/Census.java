package org.nakhoda.scheduler.plugin;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** A count over the cluster by {@link Domains}, which also holds for a node that is imagined with other pods than it has. */
final class Census {
    private final BiConsumer<NodeInfo, Domains> counting;
    private final Domains actual;

    /** @param counting adds what is on one node */
    Census(List<NodeInfo> nodes, BiConsumer<NodeInfo, Domains> counting) {
        this.counting = counting;
        this.actual = Domains.of(nodes, counting);
    }

    boolean isEmpty() {
        return actual.isEmpty();
    }

    /** @param reading a sum of some of the domains */
    long read(NodeInfo node, ToLongFunction<Domains> reading) {
        long sum = reading.applyAsLong(actual);
        return node.actual() == node
                ? sum
                : sum
                        + reading.applyAsLong(Domains.of(List.of(node), counting))
                        - reading.applyAsLong(Domains.of(List.of(node.actual()), counting));
    }
}
