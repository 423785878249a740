package org.nakhoda.scheduler.plugin;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterPlugin.NodeFilter;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** A node takes no more volumes of a CSI driver than its CSINode says. One that several pods use counts once. A driver with {@code preventPodSchedulingIfMissing} takes none on a node where it is not installed. */
public final class NodeVolumeLimits implements FilterPlugin {
    private static final FilterResult FULL = FilterResult.rejected("node(s) exceed max volume count");

    private final StorageLister storage;

    public NodeVolumeLimits(StorageLister storage) {
        this.storage = storage;
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        Map<String, List<CsiVolumeLimitKey>> wanted = pod.claims().isEmpty()
                ? Map.of()
                : volumes(pod).collect(Collectors.groupingBy(CsiVolumeLimitKey::driver));
        if (wanted.isEmpty()) {
            return NodeFilter.SKIP;
        }
        Function<NodeInfo, Stream<String>> exceeded =
                node -> wanted.keySet().stream().filter(driver -> exceeds(node, driver, wanted.get(driver)));
        NodeFilter limits =
                NodeFilter.of(node -> exceeded.apply(node).findAny().isEmpty(), FULL, node -> exceeded.apply(node)
                        .collect(Collectors.joining(" and ", "it must have fewer attached volumes of ", "")));
        List<String> required =
                wanted.keySet().stream().filter(this::mustBeInstalled).sorted().toList();
        return required.isEmpty() ? limits : new InstalledDrivers(storage, required, limits);
    }

    private boolean mustBeInstalled(String driver) {
        return storage.driver(driver)
                .filter(found -> Boolean.TRUE.equals(found.getSpec().getPreventPodSchedulingIfMissing()))
                .isPresent();
    }

    /** Rejects a node that lacks one of the drivers, and leaves the others to {@code limits}. */
    private record InstalledDrivers(StorageLister storage, List<String> drivers, NodeFilter limits)
            implements NodeFilter {
        @Override
        public FilterResult filter(NodeInfo node) {
            return missing(node)
                    .map(driver -> FilterResult.rejected(driver + " CSI driver is not installed on the node"))
                    .orElseGet(() -> limits.filter(node));
        }

        @Override
        public String remedy(NodeInfo node) {
            return missing(node)
                    .map(driver -> "it must run the CSI driver " + driver)
                    .orElseGet(() -> limits.remedy(node));
        }

        private Optional<String> missing(NodeInfo node) {
            return drivers.stream()
                    .filter(driver -> !storage.hasDriver(node.name(), driver))
                    .findFirst();
        }
    }

    private boolean exceeds(NodeInfo node, String driver, List<CsiVolumeLimitKey> wanted) {
        OptionalInt limit = storage.limit(node.name(), driver);
        if (limit.isEmpty()) {
            return false;
        }
        Set<CsiVolumeLimitKey> there = Stream.concat(
                        node.pods().stream().flatMap(this::volumes),
                        storage.attached(node.name()).stream().flatMap(name -> storage.csiVolume(name).stream()))
                .filter(volume -> volume.driver().equals(driver))
                .collect(Collectors.toCollection(HashSet::new));
        return there.addAll(wanted) && there.size() > limit.getAsInt();
    }

    private Stream<CsiVolumeLimitKey> volumes(PodInfo pod) {
        return pod.claims().stream().flatMap(use -> storage.csiVolume(use.claim()).stream());
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return VolumeBinding.WAKES_ON;
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return VolumeBinding.concerns(event, pod);
    }
}
