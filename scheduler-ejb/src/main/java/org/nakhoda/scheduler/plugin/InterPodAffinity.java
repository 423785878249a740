package org.nakhoda.scheduler.plugin;

import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.config.scheduler.PluginArguments;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodAffinityTerms;
import org.nakhoda.scheduler.snapshot.PodAffinityTerms.Term;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.PodSelector;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** Affinity and anti-affinity between pods. Anti-affinity holds both ways: a pod that is there keeps newcomers away, too. */
public final class InterPodAffinity implements FilterPlugin, ScorePlugin {
    private static final FilterResult ALONE = FilterResult.unresolvable("node(s) didn't match pod affinity rules");
    private static final FilterResult SHUNS = FilterResult.rejected("node(s) didn't match pod anti-affinity rules");
    private static final FilterResult SHUNNED =
            FilterResult.rejected("node(s) didn't satisfy existing pods anti-affinity rules");

    private final PluginArguments.PodAffinity arguments;

    public InterPodAffinity(PluginArguments.PodAffinity arguments) {
        this.arguments = arguments;
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        Map<String, String> namespace = snapshot.labelsOfNamespace(pod.namespace());
        TopologyCounts shunning =
                new TopologyCounts(snapshot.anyTerms() ? snapshot.nodes() : List.of(), (node, sums) -> {
                    for (PodInfo other : node.podsWithTerms()) {
                        for (Term term : other.terms().apart()) {
                            sums.add(node, term.key(), term.matches(pod, namespace) ? 1 : 0);
                        }
                    }
                });
        return pod.terms().together().isEmpty()
                        && pod.terms().apart().isEmpty()
                        && shunning.isEmpty()
                        && snapshot.nominations().isEmpty()
                ? NodeFilter.SKIP
                : new AffinityFilter(pod, snapshot, shunning);
    }

    private static final class AffinityFilter implements NodeFilter {
        private final PodAffinityTerms terms;
        private final TopologyCounts companions;
        private final TopologyCounts shunned;
        private final TopologyCounts shunning;

        /** Pods that ask for each other have to begin somewhere. */
        private final boolean mayBeFirst;

        AffinityFilter(PodInfo pod, Snapshot snapshot, TopologyCounts shunning) {
            this.terms = pod.terms();
            this.shunning = shunning;
            // a companion is one that all terms select
            Optional<PodSelector> wanted = terms.together().stream()
                    .map(term -> term.selection(snapshot))
                    .reduce(PodSelector::and)
                    .map(snapshot::shared);
            this.mayBeFirst = wanted.filter(selection -> selection.matches(pod)).isPresent();
            this.companions = census(terms.together(), term -> wanted.orElseThrow(), term -> 1, snapshot);
            this.shunned =
                    census(terms.apart(), term -> snapshot.shared(term.selection(snapshot)), term -> 1, snapshot);
        }

        @Override
        public FilterResult filter(NodeInfo node) {
            if (!hasCompany(node)) {
                return ALONE;
            }
            if (shunned.read(node, sums -> sums.at(node)) > 0) {
                return SHUNS;
            }
            return shunning.read(node, sums -> sums.at(node)) > 0 ? SHUNNED : FilterResult.FITS;
        }

        private boolean hasCompany(NodeInfo node) {
            boolean found = true;
            for (Term term : terms.together()) {
                if (!node.labels().containsKey(term.key())) {
                    return false;
                }
                found &= companions.read(node, sums -> sums.at(node, term.key())) > 0;
            }
            return found
                    || mayBeFirst
                            && (node.actual() == node
                                    ? companions.isEmpty()
                                    : companions.read(node, TopologyDomainCounts::total) == 0);
        }

        @Override
        public String remedy(NodeInfo node) {
            FilterResult verdict = filter(node);
            if (verdict.equals(SHUNNED)) {
                return "a pod in the same topology domain has anti-affinity to this pod and must leave";
            }
            return verdict.equals(ALONE)
                    ? words(terms.together().stream(), "a pod with %s must run in its %s")
                    : words(
                            terms.apart().stream()
                                    .filter(term -> shunned.read(node, sums -> sums.at(node, term.key())) > 0),
                            "pods with %s must leave its %s");
        }

        private static String words(Stream<Term> unmet, String pattern) {
            return unmet.map(term -> pattern.formatted(term.labels(), term.key()))
                    .collect(Collectors.joining(", and "));
        }
    }

    private static TopologyCounts census(
            List<Term> terms, Function<Term, PodSelector> selecting, ToIntFunction<Term> weight, Snapshot snapshot) {
        return new TopologyCounts(terms.isEmpty() ? List.of() : snapshot.nodes(), counting(terms, selecting, weight));
    }

    private static BiConsumer<NodeInfo, TopologyDomainCounts> counting(
            List<Term> terms, Function<Term, PodSelector> selecting, ToIntFunction<Term> weight) {
        List<PodSelector> selections = terms.stream().map(selecting).toList();
        return (node, sums) -> {
            for (int i = 0; i < terms.size(); i++) {
                sums.add(
                        node,
                        terms.get(i).key(),
                        (long) weight.applyAsInt(terms.get(i)) * node.count(selections.get(i)));
            }
        };
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        List<Term> own = pod.terms().preferred();
        if (own.isEmpty() && (arguments.ignorePreferredTermsOfExistingPods() || !snapshot.anyTerms())) {
            return Optional.empty();
        }
        Map<String, String> namespace = snapshot.labelsOfNamespace(pod.namespace());
        TopologyDomainCounts weights = TopologyDomainCounts.of(
                snapshot.nodes(),
                counting(own, term -> snapshot.shared(term.selection(snapshot)), Term::weight)
                        .andThen((node, sums) -> addWishesOfOthers(pod, namespace, node, sums)));
        if (weights.isEmpty()) {
            return Optional.empty();
        }
        long[] scores = ScorePlugin.each(feasible, weights::at);
        LongSummaryStatistics range = Arrays.stream(scores).summaryStatistics();
        long span = range.getMax() - range.getMin();
        Arrays.setAll(scores, i -> span == 0 ? 0 : MAX_SCORE * (scores[i] - range.getMin()) / span);
        return Optional.of(scores);
    }

    private void addWishesOfOthers(
            PodInfo pod, Map<String, String> namespace, NodeInfo node, TopologyDomainCounts sums) {
        for (PodInfo other : node.podsWithTerms()) {
            for (Term term : other.terms().together()) {
                sums.add(node, term.key(), term.matches(pod, namespace) ? arguments.hardWeight() : 0);
            }
            for (Term term : other.terms().preferred()) {
                sums.add(node, term.key(), term.matches(pod, namespace) ? term.weight() : 0);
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
                ClusterEvent.Kind.POD_CHANGED,
                ClusterEvent.Kind.NAMESPACE);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        if (event instanceof ClusterEvent.PodChanged changed) {
            return changed.any(other -> selects(pod.terms().together(), other)
                    || changed.kind() != ClusterEvent.Kind.POD_PLACED
                            && (selects(pod.terms().apart(), other)
                                    || selects(other.terms().apart(), pod)));
        }
        return !(event instanceof ClusterEvent.NodeChanged node) || node.in(NodeAttributes::labels);
    }

    private static boolean selects(List<Term> terms, PodInfo pod) {
        return terms.stream().anyMatch(term -> term.labels().matches(pod.labels()));
    }
}
