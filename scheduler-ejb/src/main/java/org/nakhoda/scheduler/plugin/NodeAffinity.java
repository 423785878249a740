package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PreferredSchedulingTerm;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.pod.RequiredNodeAffinity;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** {@code nodeSelector} and node affinity: the required terms filter, the preferred ones score by their weights. */
public final class NodeAffinity implements FilterPlugin, ScorePlugin {
    private static final FilterResult OF_POD =
            FilterResult.unresolvable("node(s) didn't match Pod's node affinity/selector");
    private static final FilterResult ENFORCED =
            FilterResult.unresolvable("node(s) didn't match scheduler-enforced node affinity");

    private final PodSpec added;

    /** @param added what every pod of the profile asks for beside its own; null for nothing */
    public NodeAffinity(io.fabric8.kubernetes.api.model.NodeAffinity added) {
        this.added = new PodSpec();
        this.added.setAffinity(new Affinity(added, null, null));
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        PodSpec spec = pod.spec();
        if (!isChoosy(spec) && !isChoosy(added)) {
            return NodeFilter.SKIP;
        }
        Optional<Set<String>> named = RequiredNodeAffinity.required(spec).flatMap(NodeAffinity::named);
        if (named.filter(Set::isEmpty).isPresent()) {
            return new PodRejection("pod affinity terms conflict");
        }
        return new NodeFilter() {
            @Override
            public FilterResult filter(NodeInfo node) {
                return !allows(added, node.facts())
                        ? ENFORCED
                        : allows(spec, node.facts()) ? FilterResult.FITS : OF_POD;
            }

            @Override
            public String remedy(NodeInfo node) {
                return "it must have " + lacking(allows(added, node.facts()) ? spec : added, node);
            }

            @Override
            public Optional<Set<String>> only() {
                return named;
            }
        };
    }

    static boolean isChoosy(PodSpec spec) {
        return !spec.getNodeSelector().isEmpty()
                || RequiredNodeAffinity.required(spec).isPresent();
    }

    private static boolean allows(PodSpec spec, NodeAttributes node) {
        return RequiredNodeAffinity.allows(spec, node.name(), node.labels());
    }

    /** The nodes that terms name, as those of a DaemonSet's pods do; empty if one of them names none. */
    private static Optional<Set<String>> named(NodeSelector required) {
        Set<String> all = new HashSet<>();
        for (NodeSelectorTerm term : required.getNodeSelectorTerms()) {
            List<NodeSelectorRequirement> names = term.getMatchFields().stream()
                    .filter(field -> "metadata.name".equals(field.getKey()) && "In".equals(field.getOperator()))
                    .toList();
            if (names.isEmpty()) {
                return Optional.empty();
            }
            names.get(0).getValues().stream()
                    .filter(name ->
                            names.stream().allMatch(field -> field.getValues().contains(name)))
                    .forEach(all::add);
        }
        return required.getNodeSelectorTerms().isEmpty() ? Optional.empty() : Optional.of(all);
    }

    private static String lacking(PodSpec spec, NodeInfo node) {
        String labels = spec.getNodeSelector().entrySet().stream()
                .filter(label -> !label.getValue().equals(node.labels().get(label.getKey())))
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        return !labels.isEmpty()
                ? labels
                : RequiredNodeAffinity.required(spec).orElseThrow().getNodeSelectorTerms().stream()
                        .map(term -> Stream.concat(term.getMatchExpressions().stream(), term.getMatchFields().stream())
                                .map(one -> one.getKey() + " " + one.getOperator()
                                        + (one.getValues().isEmpty() ? "" : " " + one.getValues()))
                                .collect(Collectors.joining(" and ")))
                        .collect(Collectors.joining(", or "));
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        List<PreferredSchedulingTerm> preferred = Stream.of(pod.spec(), added)
                .flatMap(spec -> RequiredNodeAffinity.affinity(spec).stream())
                .flatMap(affinity -> affinity.getPreferredDuringSchedulingIgnoredDuringExecution().stream())
                .toList();
        if (preferred.isEmpty()) {
            return Optional.empty();
        }
        long[] weights = ScorePlugin.each(feasible, node -> preferred.stream()
                .filter(term -> RequiredNodeAffinity.matches(term.getPreference(), node.name(), node.labels()))
                .mapToLong(PreferredSchedulingTerm::getWeight)
                .sum());
        return Optional.of(ScorePlugin.scaleToMax(weights, false));
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(ClusterEvent.Kind.NODE);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return event instanceof ClusterEvent.NodeChanged node
                && node.became(facts -> allows(added, facts) && allows(pod.spec(), facts));
    }
}
