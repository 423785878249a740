package org.nakhoda.scheduler.plugin;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.nakhoda.scheduler.snapshot.NodeInfo;

/** Numbers added up by topology: for each label's key, by the value that nodes have. A node without the label is in no domain. */
final class TopologyDomainCounts {
    private final Map<String, Map<String, long[]>> sums = new LinkedHashMap<>();

    static TopologyDomainCounts of(List<NodeInfo> nodes, BiConsumer<NodeInfo, TopologyDomainCounts> adding) {
        TopologyDomainCounts domains = new TopologyDomainCounts();
        for (NodeInfo node : nodes) {
            adding.accept(node, domains);
        }
        return domains;
    }

    void add(NodeInfo node, String key, long amount) {
        String value = amount == 0 ? null : node.labels().get(key);
        if (value != null) {
            sums.computeIfAbsent(key, k -> new HashMap<>()).computeIfAbsent(value, v -> new long[1])[0] += amount;
        }
    }

    boolean isEmpty() {
        return sums.isEmpty();
    }

    /** Of the node's domain by one key. */
    long at(NodeInfo node, String key) {
        Map<String, long[]> byValue = sums.get(key);
        long[] sum = byValue == null ? null : byValue.get(node.labels().get(key));
        return sum == null ? 0 : sum[0];
    }

    /** Of all domains that the node is in. */
    long at(NodeInfo node) {
        long sum = 0;
        for (String key : sums.keySet()) {
            sum += at(node, key);
        }
        return sum;
    }

    /** Of all domains. */
    long total() {
        return sums.values().stream()
                .flatMap(byValue -> byValue.values().stream())
                .mapToLong(sum -> sum[0])
                .sum();
    }
}
