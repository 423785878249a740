package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.volume.StorageClasses;
import org.nakhoda.scheduler.framework.ClusterEvent;
import org.nakhoda.scheduler.framework.Feasibility;
import org.nakhoda.scheduler.framework.FilterPlugin;
import org.nakhoda.scheduler.snapshot.NodeInfo;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.Snapshot;

/** A node takes no more volumes of a CSI driver than its CSINode says. One that several pods use counts once. */
public final class NodeVolumeLimits implements FilterPlugin {
    private static final Feasibility FULL = Feasibility.rejected("node(s) exceed max volume count");

    private final Storage storage;

    /** @param handle the claim's name while the volume is still to be made */
    private record Attached(String driver, String handle) {}

    public NodeVolumeLimits(Storage storage) {
        this.storage = storage;
    }

    @Override
    public NodeFilter preFilter(PodInfo pod, Snapshot snapshot) {
        Map<String, List<Attached>> wanted =
                pod.claims().isEmpty() ? Map.of() : volumes(pod).collect(Collectors.groupingBy(Attached::driver));
        if (wanted.isEmpty()) {
            return NodeFilter.SKIP;
        }
        Function<NodeInfo, Stream<String>> exceeded =
                node -> wanted.keySet().stream().filter(driver -> exceeds(node, driver, wanted.get(driver)));
        return NodeFilter.of(node -> exceeded.apply(node).findAny().isEmpty(), FULL, node -> exceeded.apply(node)
                .collect(Collectors.joining(" and ", "it has to have fewer volumes of ", "")));
    }

    private boolean exceeds(NodeInfo node, String driver, List<Attached> wanted) {
        OptionalInt limit = storage.limit(node.name(), driver);
        if (limit.isEmpty()) {
            return false;
        }
        Set<Attached> there = Stream.concat(
                        node.pods().stream().flatMap(this::volumes),
                        storage.attachments(node.name()).stream()
                                .map(attachment ->
                                        attachment.getSpec().getSource().getPersistentVolumeName())
                                .filter(Objects::nonNull)
                                .flatMap(name -> storage.volume(name).flatMap(NodeVolumeLimits::attached).stream()))
                .filter(volume -> volume.driver().equals(driver))
                .collect(Collectors.toCollection(HashSet::new));
        return there.addAll(wanted) && there.size() > limit.getAsInt();
    }

    private Stream<Attached> volumes(PodInfo pod) {
        return storage.claims(pod).stream()
                .flatMap(claim -> storage
                        .volumeOf(claim)
                        .map(NodeVolumeLimits::attached)
                        .orElseGet(() -> storage.storageClass(StorageClasses.of(claim))
                                .map(made -> new Attached(
                                        made.getProvisioner(),
                                        ObjectName.of(claim).toString())))
                        .stream());
    }

    private static Optional<Attached> attached(PersistentVolume volume) {
        return Optional.ofNullable(volume.getSpec().getCsi())
                .map(csi -> new Attached(csi.getDriver(), csi.getVolumeHandle()));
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
