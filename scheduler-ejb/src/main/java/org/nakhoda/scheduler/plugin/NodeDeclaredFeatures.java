package org.nakhoda.scheduler.plugin;

import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.snapshot.NodeAttributes;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** A pod that needs something of its node's agent which not all can do goes to one that says it can. */
public final class NodeDeclaredFeatures implements FilterPlugin {
    private static final FilterResult LACKING =
            FilterResult.unresolvable("node(s) didn't match Pod's required features");

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        Set<String> needed = pod.wishes().features();
        return needed.isEmpty()
                ? NodeFilter.SKIP
                : NodeFilter.of(
                        node -> node.facts().features().containsAll(needed),
                        LACKING,
                        node -> "its node agent must declare " + String.join(" and ", new TreeSet<>(needed)));
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(ClusterEvent.Kind.NODE);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return event instanceof ClusterEvent.NodeChanged node && node.in(NodeAttributes::features);
    }
}
