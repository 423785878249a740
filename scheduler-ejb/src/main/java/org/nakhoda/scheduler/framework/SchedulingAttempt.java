package org.nakhoda.scheduler.framework;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.scheduler.framework.FilterPlugin.NodeFilter;
import org.nakhoda.scheduler.framework.FilterPlugin.PodRejection;
import org.nakhoda.scheduler.framework.SchedulingDecision.Rejection;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** One pod before the filters, which have prepared for it. */
public final class SchedulingAttempt {
    private final PodInfo pod;
    private final Snapshot snapshot;
    private final List<PluginFilter> judges = new ArrayList<>();

    private record PluginFilter(String plugin, NodeFilter filter) {}

    SchedulingAttempt(PodInfo pod, Snapshot snapshot, List<FilterPlugin> plugins) {
        this.pod = pod;
        this.snapshot = snapshot;
        for (FilterPlugin plugin : plugins) {
            NodeFilter filter = plugin.preFilter(pod, snapshot);
            if (filter instanceof PodRejection) {
                judges.clear();
                judges.add(new PluginFilter(plugin.name(), filter));
                return;
            }
            if (filter != NodeFilter.SKIP) {
                judges.add(new PluginFilter(plugin.name(), filter));
            }
        }
    }

    public PodInfo pod() {
        return pod;
    }

    public Snapshot snapshot() {
        return snapshot;
    }

    /** Why no node is looked at, if so. */
    Optional<String> refusal() {
        return !judges.isEmpty() && judges.get(0).filter() instanceof PodRejection refusal
                ? Optional.of(refusal.reason())
                : Optional.empty();
    }

    /** Those that are worth a look. */
    List<NodeInfo> nodes() {
        return narrowing()
                .map(judge -> judge.filter().only().orElseThrow().stream()
                        .sorted()
                        .flatMap(name -> snapshot.node(name).stream())
                        .toList())
                .orElse(snapshot.nodes());
    }

    /** All others. */
    List<Rejection> passedOver() {
        return narrowing()
                .map(judge -> {
                    Set<String> only = judge.filter().only().orElseThrow();
                    var verdict = new FilterResult.Rejected(
                            List.of("node(s) didn't satisfy plugin(s) [" + judge.plugin() + "]"), true);
                    return snapshot.nodes().stream()
                            .filter(node -> !only.contains(node.name()))
                            .map(node -> new Rejection(node, judge.plugin(), verdict, judge.filter()))
                            .toList();
                })
                .orElse(List.of());
    }

    private Optional<PluginFilter> narrowing() {
        return judges.stream()
                .filter(judge -> judge.filter().only().isPresent())
                .findFirst();
    }

    /**
     * Empty if the pod fits. It has to fit beside the pods of no lower priority that were promised the node, and without them, too:
     * they may never come.
     */
    public Optional<Rejection> judge(NodeInfo node) {
        if (!snapshot.nominations().isEmpty()) {
            List<PodInfo> promised = snapshot.nominations().on(node.name()).stream()
                    .filter(other ->
                            other.priority() >= pod.priority() && !other.uid().equals(pod.uid()))
                    .toList();
            if (!promised.isEmpty()) {
                return firstRejection(node.with(promised)).or(() -> firstRejection(node));
            }
        }
        return firstRejection(node);
    }

    private Optional<Rejection> firstRejection(NodeInfo node) {
        for (int i = 0; i < judges.size(); i++) {
            PluginFilter judge = judges.get(i);
            if (judge.filter().filter(node) instanceof FilterResult.Rejected rejected) {
                return Optional.of(new Rejection(node, judge.plugin(), rejected, judge.filter()));
            }
        }
        return Optional.empty();
    }
}
