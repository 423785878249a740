package org.nakhoda.scheduler.plugin;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.client.pod.HostPort;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** A host port is free on the node, or the pod does not go there. */
public final class NodePorts implements FilterPlugin {
    private static final FilterResult TAKEN =
            FilterResult.rejected("node(s) didn't have free ports for the requested pod ports");

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        if (pod.hostPorts().isEmpty()) {
            return NodeFilter.SKIP;
        }
        return NodeFilter.of(
                node -> node.pods().stream()
                        .noneMatch(other -> contested(pod, other).isPresent()),
                TAKEN,
                node -> node.pods().stream()
                        .flatMap(other -> contested(pod, other).stream()
                                .map(port ->
                                        other + " must release the host port " + port.port() + "/" + port.protocol()))
                        .collect(Collectors.joining(", ")));
    }

    private static Optional<HostPort> contested(PodInfo pod, PodInfo other) {
        for (HostPort held : other.hostPorts()) {
            if (pod.hostPorts().stream().anyMatch(held::conflictsWith)) {
                return Optional.of(held);
            }
        }
        return Optional.empty();
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(ClusterEvent.Kind.NODE, ClusterEvent.Kind.POD_FREED);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return event instanceof ClusterEvent.PodChanged freed
                ? freed.any(other -> contested(pod, other).isPresent())
                : event instanceof ClusterEvent.NodeChanged node
                        && node.before().isEmpty();
    }
}
