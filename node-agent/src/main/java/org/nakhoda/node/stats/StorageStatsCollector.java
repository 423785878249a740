package org.nakhoda.node.stats;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.ContainerStats;
import org.nakhoda.node.cri.v1.FilesystemUsage;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.runtime.RunningPod;
import org.nakhoda.node.volume.PodDirectoryLayout;

/**
 * Collects the usage of the node's disks. The runtime counts images and containers' layers by itself, logs are a few files each, and volumes
 * are taken as they were counted last.
 */
final class StorageStatsCollector {
    private final CriClient cri;
    private final PodDirectoryLayout files;
    private final FileSystemStats disks;
    private final VolumeUsageCollector volumes;

    StorageStatsCollector(
            CriClient cri, PodDirectoryLayout files, FileSystemStats disks, VolumeUsageCollector volumes) {
        this.cri = cri;
        this.files = files;
        this.disks = disks;
        this.volumes = volumes;
    }

    StorageStats measure(List<RunningPod> pods) {
        Map<String, DiskUsage> layers = new HashMap<>();
        for (ContainerStats stats : cri.containerStats()) {
            layers.put(stats.getAttributes().getId(), use(stats.getWritableLayer()));
        }
        Map<String, DiskUsage> logs = new HashMap<>();
        Map<String, List<VolumeUsage>> volumesByPod = new HashMap<>();
        for (RunningPod running : pods) {
            PodIdentity pod = running.pod();
            Path directory = files.logs(pod.namespace(), pod.name(), pod.uid());
            for (RunningPod.Member container : running.containers()) {
                logs.put(container.id(), DiskUsage.in(directory.resolve(container.name())));
            }
            volumesByPod.put(pod.uid(), volumes.of(pod.uid()));
        }
        return new StorageStats(
                disks.holding(files.node()), images(), layers, logs, volumesByPod, this.volumes.podFiles());
    }

    private Optional<StorageStats.Images> images() {
        return cri.imageFilesystems().stream().findFirst().flatMap(images -> disks.holding(
                        Path.of(images.getFsId().getMountpoint()))
                .map(disk -> new StorageStats.Images(disk, use(images))));
    }

    private static DiskUsage use(FilesystemUsage usage) {
        return new DiskUsage(
                usage.getUsedBytes().getValue(), usage.getInodesUsed().getValue());
    }
}
