package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.node.volume.BoundClaim;
import org.nakhoda.node.volume.CsiMountedVolumes;
import org.nakhoda.node.volume.EmptyDirs;
import org.nakhoda.node.volume.KubeletVolumePaths;
import org.nakhoda.node.volume.PodDirectoryLayout;

/**
 * Collects the disk usage of all pods' volumes. Counting files may take long, so it is done beside requests, which get what was counted
 * last. Volumes that pods have by a claim are told by their driver or their file system, without counting; the node's own paths are nobody's
 * to count.
 */
final class VolumeUsageCollector {
    private final PodDirectoryLayout files;
    private final FileSystemStats disks;
    private final CsiMountedVolumes drivers;
    private final Supplier<Collection<Pod>> pods;
    private volatile Map<String, List<VolumeUsage>> byPod = Map.of();
    private volatile Map<String, DiskUsage> podFiles = Map.of();

    VolumeUsageCollector(
            PodDirectoryLayout files,
            FileSystemStats disks,
            CsiMountedVolumes drivers,
            Supplier<Collection<Pod>> pods) {
        this.drivers = drivers;
        this.files = files;
        this.disks = disks;
        this.pods = pods;
    }

    /** Empty for a pod that is younger than the last count. */
    List<VolumeUsage> of(String podUid) {
        return byPod.getOrDefault(podUid, List.of());
    }

    /** The hosts file and termination messages, by the pod's uid. */
    Map<String, DiskUsage> podFiles() {
        return podFiles;
    }

    void count() {
        Map<String, List<VolumeUsage>> fresh = new HashMap<>();
        for (Pod pod : pods.get()) {
            fresh.put(
                    pod.getMetadata().getUid(),
                    pod.getSpec().getVolumes().stream()
                            .flatMap(volume -> measure(pod, volume).stream())
                            .toList());
        }
        byPod = fresh;
        podFiles = DiskUsage.ofPodFiles(files, pods.get());
    }

    private Optional<VolumeUsage> measure(Pod pod, Volume volume) {
        String uid = pod.getMetadata().getUid();
        String name = volume.getName();
        Optional<String> claim = BoundClaim.nameIn(pod, volume);
        if (claim.isPresent() || volume.getCsi() != null) {
            return drivers.usage(pod, name)
                    .map(VolumeUsageCollector::disk)
                    .or(() -> isLocalFileSystem(files.claimed(uid, name))
                            ? disks.holding(files.claimed(uid, name))
                            : Optional.empty())
                    .map(disk ->
                            new VolumeUsage(name, claim, disk, new DiskUsage(disk.used(), disk.usedInodes()), false));
        }
        if (volume.getEmptyDir() != null) {
            Path directory = files.volume(uid, name);
            return disks.holding(directory)
                    .map(disk -> new VolumeUsage(
                            name,
                            Optional.empty(),
                            disk,
                            DiskUsage.allocated(directory),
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

    /** A block volume has no file system to ask, and an NFS server that does not respond would stop the measuring of all volumes. */
    private static boolean isLocalFileSystem(Path link) {
        try {
            Path target = Files.readSymbolicLink(link);
            return !KubeletVolumePaths.isNfs(target) && Files.isDirectory(target);
        } catch (IOException notSetUp) {
            return false;
        }
    }

    private Optional<VolumeUsage> counted(String name, Path folder, boolean ephemeral) {
        return disks.holding(folder)
                .map(disk -> new VolumeUsage(name, Optional.empty(), disk, DiskUsage.under(folder), ephemeral));
    }

    private static FileSystemStats.Disk disk(CsiMountedVolumes.Usage usage) {
        CsiMountedVolumes.Amount bytes = usage.bytes();
        CsiMountedVolumes.Amount inodes = usage.inodes();
        return new FileSystemStats.Disk(
                "", bytes.total(), bytes.total() - bytes.used(), bytes.available(), inodes.total(), inodes.available());
    }
}
