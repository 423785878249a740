package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.node.volume.BoundClaim;
import org.nakhoda.node.volume.DriverVolumes;
import org.nakhoda.node.volume.EmptyDirs;
import org.nakhoda.node.volume.PodFiles;

/**
 * What the volumes of all pods take. Counting files may take long, so it is done beside requests, which get what was counted
 * last. Volumes that pods have by a claim are told by their driver or their file system, without counting; the node's own paths are nobody's to
 * count.
 */
final class VolumeSizes {
    private final PodFiles files;
    private final Disks disks;
    private final DriverVolumes drivers;
    private final Supplier<Collection<Pod>> pods;
    private volatile Map<String, List<VolumeUse>> byPod = Map.of();
    private volatile Map<String, FileUse> podFiles = Map.of();

    VolumeSizes(PodFiles files, Disks disks, DriverVolumes drivers, Supplier<Collection<Pod>> pods) {
        this.drivers = drivers;
        this.files = files;
        this.disks = disks;
        this.pods = pods;
    }

    /** Empty for a pod that is younger than the last count. */
    List<VolumeUse> of(String podUid) {
        return byPod.getOrDefault(podUid, List.of());
    }

    /** The hosts file and termination messages, by the pod's uid. */
    Map<String, FileUse> podFiles() {
        return podFiles;
    }

    void count() {
        Map<String, List<VolumeUse>> fresh = new HashMap<>();
        for (Pod pod : pods.get()) {
            fresh.put(
                    pod.getMetadata().getUid(),
                    pod.getSpec().getVolumes().stream()
                            .flatMap(volume -> measure(pod, volume).stream())
                            .toList());
        }
        byPod = fresh;
        podFiles = FileUse.ofPodFiles(files, pods.get());
    }

    private Optional<VolumeUse> measure(Pod pod, Volume volume) {
        String uid = pod.getMetadata().getUid();
        String name = volume.getName();
        Optional<String> claim = BoundClaim.nameIn(pod, volume);
        if (claim.isPresent() || volume.getCsi() != null) {
            return drivers.usage(pod, name)
                    .map(VolumeSizes::disk)
                    .or(() -> disks.holding(files.claimed(uid, name)))
                    .map(disk -> new VolumeUse(name, claim, disk, new FileUse(disk.used(), disk.usedInodes()), false));
        }
        if (volume.getEmptyDir() != null) {
            Path directory = files.volume(uid, name);
            return disks.holding(directory)
                    .map(disk -> new VolumeUse(
                            name,
                            Optional.empty(),
                            disk,
                            FileUse.allocated(directory),
                            EmptyDirs.isOnDisk(volume.getEmptyDir())));
        }
        if (volume.getConfigMap() != null) {
            return counted(name, files.volume(uid, name), true);
        }
        if (volume.getDownwardAPI() != null) {
            return counted(name, files.volume(uid, name), false);
        }
        if (volume.getSecret() != null || volume.getProjected() != null) {
            return counted(name, files.memoryVolume(uid, name), false);
        }
        return Optional.empty();
    }

    private Optional<VolumeUse> counted(String name, Path folder, boolean ephemeral) {
        return disks.holding(folder)
                .map(disk -> new VolumeUse(name, Optional.empty(), disk, FileUse.under(folder), ephemeral));
    }

    private static Disks.Disk disk(DriverVolumes.Usage usage) {
        DriverVolumes.Amount bytes = usage.bytes();
        DriverVolumes.Amount inodes = usage.inodes();
        return new Disks.Disk(
                "", bytes.total(), bytes.total() - bytes.used(), bytes.available(), inodes.total(), inodes.available());
    }
}
