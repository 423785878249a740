package org.nakhoda.scheduler.plugin;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.framework.FilterResult;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** A volume whose labels name zones or regions is used only in these. A node that is in none is taken to reach all. */
public final class VolumeZone implements FilterPlugin {
    private static final String OLD = "failure-domain.beta.kubernetes.io/";
    private static final String NEW = "topology.kubernetes.io/";
    private static final List<String> KEYS = List.of(NEW + "zone", NEW + "region", OLD + "zone", OLD + "region");
    private static final FilterResult ELSEWHERE = FilterResult.unresolvable("node(s) had no available volume zone");

    private final StorageLister storage;

    private record ZoneConstraint(String key, List<String> values) {
        boolean has(NodeInfo node) {
            String value = node.labels().getOrDefault(key, node.labels().get(key.replace(OLD, NEW)));
            return value != null && values.contains(value);
        }
    }

    public VolumeZone(StorageLister storage) {
        this.storage = storage;
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        if (pod.claims().isEmpty()) {
            return NodeFilter.SKIP;
        }
        List<ZoneConstraint> places = storage.claims(pod).stream()
                .flatMap(claim -> storage.volumeOf(claim).stream())
                .flatMap(volume -> volume.getMetadata().getLabels().entrySet().stream())
                .filter(label ->
                        KEYS.contains(label.getKey()) && !label.getValue().isEmpty())
                .map(label -> new ZoneConstraint(
                        label.getKey(), List.of(label.getValue().split("__"))))
                .toList();
        return places.isEmpty()
                ? NodeFilter.SKIP
                : NodeFilter.of(
                        node -> KEYS.stream().noneMatch(node.labels()::containsKey)
                                || places.stream().allMatch(place -> place.has(node)),
                        ELSEWHERE,
                        node -> places.stream()
                                .filter(place -> !place.has(node))
                                .map(place -> place.key() + "=" + String.join(" or ", place.values()))
                                .distinct()
                                .collect(Collectors.joining(" and ", "it must have ", "")));
    }

    @Override
    public Set<ClusterEvent.Kind> wakesOn() {
        return Set.of(ClusterEvent.Kind.NODE, ClusterEvent.Kind.CLAIM, ClusterEvent.Kind.STORAGE);
    }

    @Override
    public boolean mayHelp(ClusterEvent event, PodInfo pod) {
        return VolumeBinding.concerns(event, pod);
    }
}
