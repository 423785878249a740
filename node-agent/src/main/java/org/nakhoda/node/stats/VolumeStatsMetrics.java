package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.nakhoda.node.stats.FileSystemStats.Disk;

/** How full the volumes are that pods have by claims, from which alerts warn in time. */
final class VolumeStatsMetrics {
    private VolumeStatsMetrics() {}

    static void write(PrometheusText text, Collection<Pod> pods, VolumeUsageCollector volumes) {
        // by claim, which several pods may share
        Map<Labels, Disk> disks = new HashMap<>();
        for (Pod pod : pods) {
            String namespace = pod.getMetadata().getNamespace();
            for (VolumeUsage volume : volumes.of(pod.getMetadata().getUid())) {
                volume.claim()
                        .map(claim -> Labels.of("namespace", namespace, "persistentvolumeclaim", claim))
                        .ifPresent(claim -> disks.put(claim, volume.disk()));
            }
        }
        write(text, disks, "capacity_bytes", "Capacity in bytes of the volume", Disk::capacity);
        write(text, disks, "available_bytes", "Number of available bytes in the volume", Disk::available);
        write(text, disks, "used_bytes", "Number of used bytes in the volume", Disk::used);
        write(text, disks, "inodes", "Maximum number of inodes in the volume", Disk::inodes);
        write(text, disks, "inodes_free", "Number of free inodes in the volume", Disk::freeInodes);
        write(text, disks, "inodes_used", "Number of used inodes in the volume", Disk::usedInodes);
    }

    private static void write(
            PrometheusText text, Map<Labels, Disk> disks, String name, String help, ToLongFunction<Disk> value) {
        PrometheusText.Family family = text.gauge("kubelet_volume_stats_" + name, "[ALPHA] " + help);
        disks.forEach((claim, disk) -> family.sample(claim, value.applyAsLong(disk)));
    }
}
