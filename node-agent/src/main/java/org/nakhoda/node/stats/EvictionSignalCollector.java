package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.config.settings.NodeSettings.Signal;
import org.nakhoda.node.cgroup.CgroupStats;
import org.nakhoda.node.cgroup.CgroupStatsReader;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.ContainerStats;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.volume.EmptyDirs;
import org.nakhoda.node.volume.PodDirectoryLayout;

/** Collects the signals on which evictions are based. Unlike the pages of figures it takes nothing from an earlier count. */
public final class EvictionSignalCollector {

    private final CriClient cri;
    private final CgroupStatsReader groups;
    private final PodCgroups names;
    private final PodDirectoryLayout files;
    private final FileSystemStats disks;

    public EvictionSignalCollector(
            CriClient cri, CgroupStatsReader groups, PodCgroups names, PodDirectoryLayout files, InstantSource clock) {
        this.cri = cri;
        this.groups = groups;
        this.names = names;
        this.files = files;
        this.disks = new FileSystemStats(clock);
    }

    /** What a machine does not tell, such as the inodes of some file systems, is left out. */
    public Map<Signal, ResourceAvailability> levels() {
        Map<Signal, ResourceAvailability> levels = new EnumMap<>(Signal.class);
        levels.put(Signal.MEMORY, memory());
        disks.holding(files.node()).ifPresent(disk -> put(levels, disk, Signal.NODE_BYTES, Signal.NODE_INODES));
        images().ifPresent(disk -> put(levels, disk, Signal.IMAGE_BYTES, Signal.IMAGE_INODES));
        levels.put(
                Signal.PROCESSES,
                new ResourceAvailability(
                        MachineInfo.processLimit() - MachineInfo.processes(), MachineInfo.processLimit()));
        levels.values().removeIf(level -> level.capacity() == 0);
        return levels;
    }

    /** Whether images lie on another file system than volumes. Those in memory all have one name. */
    public boolean imagesApart() {
        return images().flatMap(images -> disks.holding(files.node())
                        .map(node -> !node.device().equals(images.device()) || node.capacity() != images.capacity()))
                .orElse(false);
    }

    private static void put(
            Map<Signal, ResourceAvailability> levels, FileSystemStats.Disk disk, Signal bytes, Signal inodes) {
        levels.put(bytes, new ResourceAvailability(disk.available(), disk.capacity()));
        levels.put(inodes, new ResourceAvailability(disk.freeInodes(), disk.inodes()));
    }

    /** The machine's, or what is left to all pods together if that is less. */
    private ResourceAvailability memory() {
        long capacity = MachineInfo.memoryBytes();
        long ofMachine = groups.usage("/")
                .map(root ->
                        capacity - MachineInfo.hugePageBytes() - root.memory().workingSet())
                .orElseGet(MachineInfo::availableMemoryBytes);
        long ofPods = groups.usage(names.tiers().get(0))
                .map(CgroupStats::memory)
                .filter(pods -> pods.limit() > 0)
                .map(pods -> pods.limit() - pods.workingSet())
                .orElse(ofMachine);
        return new ResourceAvailability(Math.max(0, Math.min(ofMachine, ofPods)), capacity);
    }

    /** A runtime that does not answer must not keep the memory from being watched. */
    private Optional<FileSystemStats.Disk> images() {
        try {
            return cri.imageFilesystems().stream()
                    .findFirst()
                    .flatMap(images -> disks.holding(Path.of(images.getFsId().getMountpoint())));
        } catch (CriException e) {
            return Optional.empty();
        }
    }

    /** @param withVolumes whether their files are counted, which may take long */
    public List<PodUsage> of(List<Pod> pods, boolean withVolumes) {
        Map<String, List<ContainerStats>> byPod = cri.containerStats().stream()
                .collect(Collectors.groupingBy(
                        stats -> stats.getAttributes().getLabelsOrDefault(RuntimeLabels.POD_UID, "")));
        Map<String, DiskUsage> podFiles = withVolumes ? DiskUsage.ofPodFiles(files, pods) : Map.of();
        return pods.stream()
                .map(pod -> of(
                        pod,
                        byPod.getOrDefault(pod.getMetadata().getUid(), List.of()),
                        podFiles.getOrDefault(pod.getMetadata().getUid(), DiskUsage.NONE),
                        withVolumes))
                .toList();
    }

    private PodUsage of(Pod pod, List<ContainerStats> containers, DiskUsage podFiles, boolean withVolumes) {
        PodIdentity identity = PodIdentity.of(pod);
        Path logs = files.logs(identity.namespace(), identity.name(), identity.uid());
        Map<String, Long> memory = new TreeMap<>();
        Map<String, Long> disk = new TreeMap<>();
        Map<String, Long> layers = new TreeMap<>();
        long inodes = 0;
        for (ContainerStats stats : containers) {
            String name = stats.getAttributes().getLabelsOrDefault(RuntimeLabels.CONTAINER_NAME, "");
            memory.merge(name, stats.getMemory().getWorkingSetBytes().getValue(), Long::sum);
            // of one that has ended and one that runs, the layers are not added up
            disk.merge(
                    name,
                    stats.getWritableLayer().getUsedBytes().getValue()
                            + DiskUsage.in(logs.resolve(name)).bytes(),
                    Math::max);
            layers.merge(name, stats.getWritableLayer().getUsedBytes().getValue(), Math::max);
            inodes += stats.getWritableLayer().getInodesUsed().getValue();
        }
        PodUsage.Layers own = new PodUsage.Layers(
                layers.values().stream().mapToLong(Long::longValue).sum(), inodes);
        Map<String, Long> volumes = new TreeMap<>();
        for (Volume volume : withVolumes ? pod.getSpec().getVolumes() : List.<Volume>of()) {
            if (volume.getEmptyDir() != null && EmptyDirs.isOnDisk(volume.getEmptyDir())) {
                DiskUsage use = DiskUsage.allocated(files.volume(identity.uid(), volume.getName()));
                volumes.put(volume.getName(), use.bytes());
                inodes += use.inodes();
            }
        }
        Optional<CgroupStats> whole = groups.usage(names.group(identity.uid(), PodResourceRequirements.qosClass(pod)));
        return new PodUsage(
                pod,
                whole.map(usage -> usage.memory().workingSet()).orElse(0L),
                memory,
                disk,
                volumes,
                podFiles.bytes(),
                inodes + podFiles.inodes(),
                own,
                whole.map(usage -> usage.tasks().threads()).orElse(0L));
    }
}
