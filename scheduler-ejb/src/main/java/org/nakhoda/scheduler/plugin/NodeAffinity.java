package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PreferredSchedulingTerm;
import java.util.List;
import java.util.Map;
import org.nakhoda.client.pod.NodeChoice;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.Feasibility;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** {@code nodeSelector} and node affinity: the required terms filter, the preferred ones score by their weights. */
public final class NodeAffinity implements FilterPlugin, ScorePlugin {
    @Override
    public String name() {
        return "NodeAffinity";
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        PodSpec spec = pod.pod().getSpec();
        Map<String, String> selector = spec.getNodeSelector();
        if ((selector == null || selector.isEmpty())
                && NodeChoice.required(spec).isEmpty()) {
            return NodeFilter.SKIP;
        }
        return node -> NodeChoice.allows(spec, node.name(), node.labels())
                ? Feasibility.FITS
                : Feasibility.unresolvable("node(s) didn't match Pod's node affinity/selector");
    }

    @Override
    public int weight() {
        return 2;
    }

    @Override
    public NodeScorer preScore(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        List<PreferredSchedulingTerm> preferred = NodeChoice.affinity(pod.pod().getSpec())
                .map(affinity -> affinity.getPreferredDuringSchedulingIgnoredDuringExecution())
                .orElse(List.of());
        return new NodeScorer() {
            @Override
            public long score(NodeInfo node) {
                return preferred.stream()
                        .filter(term -> NodeChoice.matches(term.getPreference(), node.name(), node.labels()))
                        .mapToLong(PreferredSchedulingTerm::getWeight)
                        .sum();
            }

            @Override
            public void normalize(long[] scores) {
                ScorePlugin.scaleToMax(scores, false);
            }
        };
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return event instanceof ClusterEvent.NodeAdded
                || event instanceof ClusterEvent.NodeChanged changed
                        && !changed.before()
                                .getMetadata()
                                .getLabels()
                                .equals(changed.after().getMetadata().getLabels());
    }
}
