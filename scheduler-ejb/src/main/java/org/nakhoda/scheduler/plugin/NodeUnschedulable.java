package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.util.Set;
import org.nakhoda.client.pod.Tolerations;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** A cordoned node takes no pods, except those that tolerate being there. */
public final class NodeUnschedulable implements FilterPlugin {
    private static final Taint CORDON = new TaintBuilder()
            .withKey("node.kubernetes.io/unschedulable")
            .withEffect(Tolerations.NO_SCHEDULE)
            .build();
    private static final NodeFilter OPEN = NodeFilter.of(
            node -> !node.facts().unschedulable(),
            FilterResult.unresolvable("node(s) were unschedulable"),
            node -> "it is cordoned: kubectl uncordon " + node.name());

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        return Tolerations.tolerate(pod.spec().getTolerations(), CORDON) ? NodeFilter.SKIP : OPEN;
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(ClusterEvent.Kind.NODE);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return event instanceof ClusterEvent.NodeChanged node && node.became(facts -> !facts.unschedulable());
    }
}
