package org.nakhoda.scheduler.snapshot;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.selector.LabelSelector;

/**
 * A pod's affinity and anti-affinity terms.
 *
 * @param together required affinity
 * @param apart required anti-affinity
 * @param preferred both kinds; those of anti-affinity weigh less than nothing
 */
public record PodAffinityTerms(List<Term> together, List<Term> apart, List<Term> preferred) {
    public static final PodAffinityTerms NONE = new PodAffinityTerms(List.of(), List.of(), List.of());

    /** It is about the namespaces that are named and those that are selected. */
    public record Term(
            LabelSelector labels, Set<String> namespaces, LabelSelector namespaceLabels, String key, int weight) {
        public boolean matches(PodInfo pod, Map<String, String> labelsOfNamespace) {
            return labels.matches(pod.labels())
                    && (namespaces.contains(pod.namespace()) || namespaceLabels.matches(labelsOfNamespace));
        }

        public PodSelector selection(Snapshot snapshot) {
            if (namespaceLabels.isEverything()) {
                return new PodSelector(Optional.empty(), labels, true);
            }
            Set<String> all = new HashSet<>(namespaces);
            if (!namespaceLabels.isNothing()) {
                all.addAll(snapshot.namespaces(namespaceLabels));
            }
            return new PodSelector(Optional.of(all), labels, true);
        }
    }

    static PodAffinityTerms of(Pod pod) {
        Affinity affinity = pod.getSpec().getAffinity();
        if (affinity == null || affinity.getPodAffinity() == null && affinity.getPodAntiAffinity() == null) {
            return NONE;
        }
        String namespace = pod.getMetadata().getNamespace();
        PodAffinity near = Objects.requireNonNullElseGet(affinity.getPodAffinity(), PodAffinity::new);
        PodAntiAffinity far = Objects.requireNonNullElseGet(affinity.getPodAntiAffinity(), PodAntiAffinity::new);
        return new PodAffinityTerms(
                required(near.getRequiredDuringSchedulingIgnoredDuringExecution(), namespace),
                required(far.getRequiredDuringSchedulingIgnoredDuringExecution(), namespace),
                Stream.concat(
                                preferred(near.getPreferredDuringSchedulingIgnoredDuringExecution(), namespace, 1),
                                preferred(far.getPreferredDuringSchedulingIgnoredDuringExecution(), namespace, -1))
                        .toList());
    }

    private static List<Term> required(List<PodAffinityTerm> terms, String namespace) {
        return terms.stream().map(term -> term(term, namespace, 0)).toList();
    }

    private static Stream<Term> preferred(List<WeightedPodAffinityTerm> terms, String namespace, int sign) {
        return terms.stream().map(term -> term(term.getPodAffinityTerm(), namespace, sign * term.getWeight()));
    }

    private static Term term(PodAffinityTerm term, String namespace, int weight) {
        boolean own = term.getNamespaces().isEmpty() && term.getNamespaceSelector() == null;
        return new Term(
                PodSelector.selector(term.getLabelSelector()),
                own ? Set.of(namespace) : Set.copyOf(term.getNamespaces()),
                PodSelector.selector(term.getNamespaceSelector()),
                term.getTopologyKey(),
                weight);
    }

    public boolean isEmpty() {
        return together.isEmpty() && apart.isEmpty() && preferred.isEmpty();
    }
}
