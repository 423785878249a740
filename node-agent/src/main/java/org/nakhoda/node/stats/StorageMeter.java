package org.nakhoda.node.stats;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.node.cri.Cri;
import org.nakhoda.node.cri.v1.ContainerStats;
import org.nakhoda.node.cri.v1.FilesystemUsage;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.runtime.RunningPod;
import org.nakhoda.node.volume.PodFiles;

/**
 * Asks what the node's disks hold. The runtime counts images and containers' layers by itself, logs are a few files each, and
 * volumes are taken as they were counted last.
 */
final class StorageMeter {
    private final Cri cri;
    private final PodFiles files;
    private final Disks disks;
    private final VolumeSizes volumes;

    StorageMeter(Cri cri, PodFiles files, Disks disks, VolumeSizes volumes) {
        this.cri = cri;
        this.files = files;
        this.disks = disks;
        this.volumes = volumes;
    }

    Storage measure(List<RunningPod> pods) {
        Map<String, FileUse> layers = new HashMap<>();
        for (ContainerStats stats : cri.containerStats()) {
            layers.put(stats.getAttributes().getId(), use(stats.getWritableLayer()));
        }
        Map<String, FileUse> logs = new HashMap<>();
        Map<String, List<VolumeUse>> volumesByPod = new HashMap<>();
        for (RunningPod running : pods) {
            PodIdentity pod = running.pod();
            Path folder = files.logs(pod.namespace(), pod.name(), pod.uid());
            for (RunningPod.Member container : running.containers()) {
                logs.put(container.id(), FileUse.in(folder.resolve(container.name())));
            }
            volumesByPod.put(pod.uid(), volumes.of(pod.uid()));
        }
        return new Storage(disks.holding(files.node()), images(), layers, logs, volumesByPod, this.volumes.podFiles());
    }

    private Optional<Storage.Images> images() {
        return cri.imageFilesystems().stream().findFirst().flatMap(images -> disks.holding(
                        Path.of(images.getFsId().getMountpoint()))
                .map(disk -> new Storage.Images(disk, use(images))));
    }

    private static FileUse use(FilesystemUsage usage) {
        return new FileUse(
                usage.getUsedBytes().getValue(), usage.getInodesUsed().getValue());
    }
}
