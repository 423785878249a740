package org.nakhoda.scheduler.plugin;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.volume.PodVolumeClaims;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.snapshot.InlineDisk;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** Keeps a claim of access mode ReadWriteOncePod to one pod of the whole cluster, and a {@link InlineDisk} to one writer of a node. */
public final class VolumeRestrictions implements FilterPlugin {
    private static final FilterResult NO_DISK = FilterResult.rejected("node(s) had no available disk");
    private static final FilterResult IN_USE = FilterResult.rejected(
            "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already"
                    + " in-use by another pod");

    private final StorageLister storage;

    public VolumeRestrictions(StorageLister storage) {
        this.storage = storage;
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        if (pod.claims().isEmpty() && pod.disks().isEmpty()) {
            return NodeFilter.SKIP;
        }
        Set<ObjectName> exclusive = storage.claims(pod).stream()
                .filter(claim -> claim.getSpec().getAccessModes().contains("ReadWriteOncePod"))
                .map(ObjectName::of)
                .collect(Collectors.toSet());
        List<PodInfo> users = exclusive.isEmpty()
                ? List.of()
                : snapshot.nodes().stream()
                        .flatMap(node -> users(node, exclusive))
                        .toList();
        return new NodeFilter() {
            @Override
            public FilterResult filter(NodeInfo node) {
                if (!pod.disks().isEmpty() && node.pods().stream().anyMatch(other -> sharesDisk(pod, other))) {
                    return NO_DISK;
                }
                long difference = node.actual() == node
                        ? 0
                        : users(node, exclusive).count()
                                - users(node.actual(), exclusive).count();
                return users.size() + difference > 0 ? IN_USE : FilterResult.FITS;
            }

            @Override
            public String remedy(NodeInfo node) {
                return Stream.of(
                                users.stream(),
                                users(node, exclusive),
                                node.pods().stream().filter(other -> sharesDisk(pod, other)))
                        .flatMap(Function.identity())
                        .map(PodInfo::toString)
                        .distinct()
                        .collect(Collectors.joining(" and ", "the volume must be released by ", ""));
            }
        };
    }

    private static Stream<PodInfo> users(NodeInfo node, Set<ObjectName> claims) {
        return node.pods().stream().filter(other -> uses(other, claims));
    }

    private static boolean uses(PodInfo pod, Set<ObjectName> claims) {
        return pod.claims().stream().anyMatch(use -> claims.contains(use.claim()));
    }

    private static boolean sharesDisk(PodInfo pod, PodInfo other) {
        return other.disks().stream().anyMatch(disk -> pod.disks().stream().anyMatch(disk::conflictsWith));
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(
                ClusterEvent.Kind.NODE,
                ClusterEvent.Kind.NODE_GONE,
                ClusterEvent.Kind.POD_FREED,
                ClusterEvent.Kind.CLAIM);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        if (event instanceof ClusterEvent.PodChanged freed) {
            Set<ObjectName> claims =
                    pod.claims().stream().map(PodVolumeClaims.Use::claim).collect(Collectors.toSet());
            return freed.any(other -> uses(other, claims) || sharesDisk(pod, other));
        }
        return VolumeBinding.concerns(event, pod);
    }
}
