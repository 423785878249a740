package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.volume.PodClaims;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.Feasibility;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** Keeps a claim of access mode ReadWriteOncePod to one pod of the whole cluster. */
public final class VolumeRestrictions implements FilterPlugin {
    private static final Feasibility IN_USE = Feasibility.rejected(
            "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already"
                    + " in-use by another pod");

    private final Storage storage;

    public VolumeRestrictions(Storage storage) {
        this.storage = storage;
    }

    @Override
    public String name() {
        return "VolumeRestrictions";
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        Set<ObjectName> exclusive = pod.claims().stream()
                .map(PodClaims.Use::claim)
                .filter(this::isForOnePod)
                .collect(Collectors.toSet());
        boolean inUse = !exclusive.isEmpty()
                && snapshot.nodes().stream()
                        .flatMap(node -> node.pods().stream())
                        .anyMatch(other -> uses(other, exclusive));
        return inUse ? node -> IN_USE : NodeFilter.SKIP;
    }

    private boolean isForOnePod(ObjectName name) {
        Optional<PersistentVolumeClaim> claim = storage.claim(name);
        return claim.isPresent() && claim.get().getSpec().getAccessModes().contains("ReadWriteOncePod");
    }

    private static boolean uses(PodInfo pod, Set<ObjectName> claims) {
        return pod.claims().stream().anyMatch(use -> claims.contains(use.claim()));
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return event instanceof ClusterEvent.PodFreed freed
                && uses(
                        freed.pod(),
                        pod.claims().stream().map(PodClaims.Use::claim).collect(Collectors.toSet()));
    }
}
