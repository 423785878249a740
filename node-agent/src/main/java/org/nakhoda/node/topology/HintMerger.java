package org.nakhoda.node.topology;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyPolicy;

/** Chooses the NUMA nodes for resources that are to lie together. Pure. */
final class HintMerger {
    private HintMerger() {}

    /**
     * @param hints of each resource that lies somewhere; an empty list for one that no nodes can serve
     * @return no nodes if any will do; empty if the policy refuses
     */
    static Optional<Set<Integer>> choose(TopologyPolicy policy, Set<Integer> nodes, List<List<TopologyHint>> hints) {
        if (policy == TopologyPolicy.NONE || hints.isEmpty()) {
            return Optional.of(Set.of());
        }
        Set<TopologyHint> common = hints.stream()
                .map(some -> some.isEmpty() ? Set.of(new TopologyHint(nodes, false)) : Set.copyOf(some))
                .reduce((left, right) -> left.stream()
                        .flatMap(one -> right.stream().map(one::and))
                        .filter(both -> !both.nodes().isEmpty())
                        .collect(Collectors.toSet()))
                .orElseThrow();
        List<Set<Integer>> order = TopologyHint.combinations(nodes);
        Optional<Set<Integer>> preferred = order.stream()
                .filter(some -> common.contains(new TopologyHint(some, true)))
                .findFirst();
        return switch (policy) {
            case SINGLE_NUMA_NODE -> preferred.filter(some -> some.size() == 1);
            case RESTRICTED -> preferred;
            case BEST_EFFORT, NONE -> preferred.or(() -> Optional.of(nextBest(order, common, hints)));
        };
    }

    /** As many nodes as the most demanding resource needs: with fewer, a part of it would lie anywhere. */
    private static Set<Integer> nextBest(
            List<Set<Integer>> order, Set<TopologyHint> common, List<List<TopologyHint>> hints) {
        int needed = hints.stream()
                .mapToInt(some -> some.stream()
                        .mapToInt(hint -> hint.nodes().size())
                        .min()
                        .orElse(0))
                .max()
                .orElseThrow();
        return order.stream()
                .filter(some -> common.contains(new TopologyHint(some, false)))
                .min(Comparator.comparing((Set<Integer> some) -> some.size() < needed)
                        .thenComparing(some -> Math.abs(some.size() - needed)))
                .orElse(Set.of());
    }
}
