package org.nakhoda.scheduler.plugin;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** How the pods of one constraint are spread over the domains that count. */
final class SpreadSkew {
    private final SpreadConstraint spread;
    private final Predicate<NodeInfo> counts;
    private final int self;
    private final Map<String, int[]> byDomain = new HashMap<>();
    private String emptiest;
    private int lowest = Integer.MAX_VALUE;
    private int secondLowest = Integer.MAX_VALUE;

    /** @param all the pod's constraints that have to hold, of which a node has to have every key */
    SpreadSkew(SpreadConstraint spread, List<SpreadConstraint> all, PodInfo pod, Snapshot snapshot) {
        this.spread = spread;
        this.counts = node -> SpreadConstraint.hasAllKeys(node, all) && spread.includes(node, pod);
        this.self = spread.pods().labels().matches(pod.labels()) ? 1 : 0;
        for (NodeInfo node : snapshot.nodes()) {
            if (counts.test(node)) {
                byDomain.computeIfAbsent(domain(node), value -> new int[1])[0] += spread.count(node);
            }
        }
        byDomain.forEach((domain, pods) -> {
            secondLowest = Math.min(secondLowest, Math.max(lowest, pods[0]));
            if (pods[0] < lowest) {
                lowest = pods[0];
                emptiest = domain;
            }
        });
    }

    SpreadConstraint spread() {
        return spread;
    }

    /** Null if the node has not the label. */
    String domain(NodeInfo node) {
        return node.labels().get(spread.key());
    }

    /** By how many pods the node's domain would be further ahead of the emptiest than allowed; 0 or less if it would not. */
    int excess(NodeInfo node) {
        String domain = domain(node);
        int[] known = byDomain.get(domain);
        int here = known == null ? 0 : known[0];
        int least = lowest;
        if (node.actual() != node && counts.test(node)) {
            here += spread.count(node) - spread.count(node.actual());
            least = Math.min(here, domain.equals(emptiest) ? secondLowest : lowest);
        }
        return here + self - (byDomain.size() < spread.minDomains() ? 0 : least) - spread.maxSkew();
    }
}
