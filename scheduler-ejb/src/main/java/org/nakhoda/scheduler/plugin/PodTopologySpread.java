package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.PodSelector;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** Spreads the pods of a workload over nodes, zones or other domains: as the pod says, or else by the profile's defaults. */
public final class PodTopologySpread implements FilterPlugin, ScorePlugin {
    private static final String REASON = "node(s) didn't match pod topology spread constraints";
    private static final FilterResult SKEWED = FilterResult.rejected(REASON);
    private static final FilterResult UNLABELLED = FilterResult.unresolvable(REASON + " (missing required label)");
    private static final String HARD = "DoNotSchedule";
    private static final String SOFT = "ScheduleAnyway";
    private static final List<TopologySpreadConstraint> SYSTEM =
            List.of(soft(NodeAttributes.HOSTNAME, 3), soft(NodeAttributes.ZONE, 5));

    private final Optional<List<TopologySpreadConstraint>> defaults;
    private final Function<PodInfo, LabelSelector> siblings;

    /**
     * @param defaults empty for Kubernetes' own
     * @param siblings selects the pods of a pod's services and its controller; everything if it has neither
     */
    public PodTopologySpread(
            Optional<List<TopologySpreadConstraint>> defaults, Function<PodInfo, LabelSelector> siblings) {
        this.defaults = defaults;
        this.siblings = siblings;
    }

    private static TopologySpreadConstraint soft(String key, int maxSkew) {
        return new TopologySpreadConstraintBuilder()
                .withTopologyKey(key)
                .withMaxSkew(maxSkew)
                .withWhenUnsatisfiable(SOFT)
                .build();
    }

    private List<SpreadConstraint> spreads(PodInfo pod, String when, Snapshot snapshot) {
        List<TopologySpreadConstraint> own = pod.spec().getTopologySpreadConstraints();
        List<TopologySpreadConstraint> stated = (own.isEmpty() ? defaults.orElse(SYSTEM) : own)
                .stream().filter(one -> when.equals(one.getWhenUnsatisfiable())).toList();
        if (!own.isEmpty() || stated.isEmpty()) {
            return stated.stream()
                    .map(one -> SpreadConstraint.of(one, PodSelector.selector(one.getLabelSelector()), pod, snapshot))
                    .toList();
        }
        LabelSelector selector = siblings.apply(pod);
        return selector.isEverything()
                ? List.of()
                : stated.stream()
                        .map(one -> SpreadConstraint.of(one, selector, pod, snapshot))
                        .toList();
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        List<SpreadConstraint> spreads = spreads(pod, HARD, snapshot);
        return spreads.isEmpty()
                ? NodeFilter.SKIP
                : new Skews(spreads.stream()
                        .map(spread -> new SpreadSkew(spread, spreads, pod, snapshot))
                        .toList());
    }

    private record Skews(List<SpreadSkew> all) implements NodeFilter {
        @Override
        public FilterResult filter(NodeInfo node) {
            SpreadSkew broken = broken(node);
            return broken == null ? FilterResult.FITS : broken.domain(node) == null ? UNLABELLED : SKEWED;
        }

        /** Null if none is. */
        private SpreadSkew broken(NodeInfo node) {
            for (SpreadSkew skew : all) {
                if (skew.domain(node) == null || skew.excess(node) > 0) {
                    return skew;
                }
            }
            return null;
        }

        @Override
        public String remedy(NodeInfo node) {
            SpreadSkew skew = broken(node);
            SpreadConstraint spread = skew.spread();
            return skew.domain(node) == null
                    ? "it must have the label " + spread.key()
                    : "%s=%s would have %d too many of the pods with %s, for a maxSkew of %d"
                            .formatted(
                                    spread.key(),
                                    skew.domain(node),
                                    skew.excess(node),
                                    spread.pods().labels(),
                                    spread.maxSkew());
        }

        @Override
        public double distance(NodeInfo node) {
            SpreadSkew skew = broken(node);
            return skew.domain(node) == null ? 0 : skew.excess(node);
        }
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        List<SpreadConstraint> spreads = spreads(pod, SOFT, snapshot);
        if (spreads.isEmpty()) {
            return Optional.empty();
        }
        // Kubernetes' own defaults also spread over nodes that are in no zone
        boolean lenient =
                defaults.isEmpty() && pod.spec().getTopologySpreadConstraints().isEmpty();
        Predicate<NodeInfo> scored = node -> lenient || SpreadConstraint.hasAllKeys(node, spreads);
        double[] crowding = new double[feasible.size()];
        for (SpreadConstraint spread : spreads) {
            addCrowding(spread, pod, scored, feasible, snapshot, crowding);
        }
        long least = Long.MAX_VALUE;
        long most = 0;
        long[] scores = new long[crowding.length];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = scored.test(feasible.get(i)) ? Math.round(crowding[i]) : -1;
            least = scores[i] < 0 ? least : Math.min(least, scores[i]);
            most = Math.max(most, scores[i]);
        }
        for (int i = 0; i < scores.length; i++) {
            scores[i] = scores[i] < 0 ? 0 : most == 0 ? MAX_SCORE : MAX_SCORE * (most + least - scores[i]) / most;
        }
        return Optional.of(scores);
    }

    /** A pod weighs more where there are many domains to choose from. */
    private static void addCrowding(
            SpreadConstraint spread,
            PodInfo pod,
            Predicate<NodeInfo> scored,
            List<NodeInfo> feasible,
            Snapshot snapshot,
            double[] crowding) {
        if (feasible.stream().noneMatch(node -> node.labels().containsKey(spread.key()))) {
            // no score depends on the counts, as in a cluster without zones
            return;
        }
        boolean byNode = spread.key().equals(NodeAttributes.HOSTNAME);
        TopologyDomainCounts pods = TopologyDomainCounts.of(byNode ? List.of() : snapshot.nodes(), (node, sums) -> {
            int count = spread.count(node);
            if (count > 0 && scored.test(node) && spread.includes(node, pod)) {
                sums.add(node, spread.key(), count);
            }
        });
        Stream<NodeInfo> choice = feasible.stream().filter(scored);
        long domains = byNode
                ? choice.count()
                : choice.map(node -> node.labels().getOrDefault(spread.key(), ""))
                        .distinct()
                        .count();
        double weight = Math.log((double) domains + 2);
        for (int i = 0; i < crowding.length; i++) {
            NodeInfo node = feasible.get(i);
            if (node.labels().containsKey(spread.key())) {
                crowding[i] += (double) (byNode ? spread.count(node) : pods.at(node, spread.key())) * weight
                        + spread.maxSkew()
                        - 1;
            }
        }
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(
                ClusterEvent.Kind.NODE,
                ClusterEvent.Kind.NODE_GONE,
                ClusterEvent.Kind.POD_PLACED,
                ClusterEvent.Kind.POD_FREED,
                ClusterEvent.Kind.POD_CHANGED);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        if (event instanceof ClusterEvent.PodChanged changed) {
            return changed.any(other -> other.namespace().equals(pod.namespace()) && mayCount(other, pod));
        }
        return !(event instanceof ClusterEvent.NodeChanged node)
                || node.in(NodeAttributes::labels)
                || node.in(NodeAttributes::taints);
    }

    private static boolean mayCount(PodInfo other, PodInfo pod) {
        List<TopologySpreadConstraint> own = pod.spec().getTopologySpreadConstraints();
        return own.isEmpty()
                || own.stream().anyMatch(one -> PodSelector.selector(one.getLabelSelector())
                        .matches(other.labels()));
    }
}
