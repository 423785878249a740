package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.Taint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.pod.Tolerations;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.framework.ScorePlugin;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** Keeps pods off nodes whose taints they do not tolerate, and prefers nodes with few soft taints. */
public final class TaintToleration implements FilterPlugin, ScorePlugin {
    private static final FilterResult TAINTED = FilterResult.unresolvable("node(s) had untolerated taint(s)");

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        return NodeFilter.of(node -> admits(node.facts(), pod), TAINTED, node -> untolerated(node.facts(), pod, false)
                .map(TaintToleration::text)
                .collect(Collectors.joining(" and ", "the pod must tolerate ", "")));
    }

    static boolean admits(NodeAttributes node, PodInfo pod) {
        return node.taints().isEmpty()
                || untolerated(node, pod, false).findAny().isEmpty();
    }

    private static Stream<Taint> untolerated(NodeAttributes node, PodInfo pod, boolean soft) {
        return node.taints().stream()
                .filter(taint -> Tolerations.PREFER_NO_SCHEDULE.equals(taint.getEffect()) == soft)
                .filter(taint -> !Tolerations.tolerate(pod.spec().getTolerations(), taint));
    }

    private static String text(Taint taint) {
        String value = taint.getValue() == null || taint.getValue().isEmpty() ? "" : "=" + taint.getValue();
        return taint.getKey() + value + ":" + taint.getEffect();
    }

    @Override
    public Optional<long[]> score(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
        long[] taints = ScorePlugin.each(
                feasible,
                node -> node.facts().taints().isEmpty()
                        ? 0
                        : untolerated(node.facts(), pod, true).count());
        return Optional.of(ScorePlugin.scaleToMax(taints, true));
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(ClusterEvent.Kind.NODE);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return event instanceof ClusterEvent.NodeChanged node && node.became(facts -> admits(facts, pod));
    }
}
