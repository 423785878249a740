package org.nakhoda.node.topology;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * NUMA nodes that can serve a request now.
 *
 * @param preferred whether not even an empty machine could serve it from fewer
 */
public record TopologyHint(Set<Integer> nodes, boolean preferred) {
    /**
     * @param ifEmpty whether these nodes could serve the request on a machine without pods
     * @return those with fewer nodes first, and among equals those with lower numbers
     */
    public static List<TopologyHint> all(
            Set<Integer> nodes, Predicate<Set<Integer>> ifEmpty, Predicate<Set<Integer>> now) {
        List<Set<Integer>> combinations = combinations(nodes);
        int fewest =
                combinations.stream().filter(ifEmpty).findFirst().map(Set::size).orElse(nodes.size());
        return combinations.stream()
                .filter(now)
                .map(some -> new TopologyHint(some, some.size() == fewest))
                .toList();
    }

    static List<Set<Integer>> combinations(Set<Integer> nodes) {
        List<Integer> ids = nodes.stream().sorted().toList();
        return IntStream.range(1, 1 << ids.size())
                .mapToObj(bits -> IntStream.range(0, ids.size())
                        .filter(place -> (bits >> place & 1) == 1)
                        .mapToObj(ids::get)
                        .collect(Collectors.toUnmodifiableSet()))
                .sorted(Comparator.comparing(Set::size))
                .toList();
    }

    /** What two resources have in common. It is preferred only if both prefer the very same nodes. */
    TopologyHint and(TopologyHint other) {
        return new TopologyHint(
                nodes.stream().filter(other.nodes::contains).collect(Collectors.toUnmodifiableSet()),
                preferred && other.preferred && nodes.equals(other.nodes));
    }
}
