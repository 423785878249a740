package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.node.cgroup.PodCgroupLimits;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.spec.HugePages;

/** A pod's scratch space: on the node's disk, in memory, or in huge pages. */
public final class EmptyDirs {
    private static final String MEMORY = "Memory";

    private EmptyDirs() {}

    public static boolean isOnDisk(EmptyDirVolumeSource source) {
        String medium = medium(source);
        return !medium.equals(MEMORY) && !medium.startsWith(HugePages.MEDIUM);
    }

    private static String medium(EmptyDirVolumeSource source) {
        return source.getMedium() == null ? "" : source.getMedium();
    }

    static Path prepare(Pod pod, Path directory, EmptyDirVolumeSource source, Optional<Long> group)
            throws IOException, VolumeException {
        boolean made = !Files.exists(directory);
        Files.createDirectories(directory);
        if (!isOnDisk(source) && !MountInfo.isAt(directory)) {
            if (medium(source).equals(MEMORY)) {
                AgentMounts.ensureMemory(directory, memory(pod, source));
            } else {
                AgentMounts.hugePages(
                        directory,
                        size(
                                medium(source),
                                HugePages.of(pod, MachineInfo.hugePages().keySet())));
            }
            made = true;
        }
        if (made) {
            // the root of a tmpfs is sticky, as in Kubernetes
            FileModes.set(directory, medium(source).equals(MEMORY) ? 01777 : 0777);
            if (group.isPresent()) {
                FsGroupOwnership.giveDirectory(directory, group.get());
            }
        }
        return directory;
    }

    /** @param requested by the pod */
    static HugePages size(String medium, List<HugePages> requested) throws VolumeException {
        List<HugePages> meant = requested.stream()
                .filter(size -> medium.equals(HugePages.MEDIUM) || medium.equals(size.medium()))
                .toList();
        if (meant.size() == 1) {
            return meant.get(0);
        }
        throw new VolumeException(
                meant.isEmpty()
                        ? "medium " + medium + ": the pod requests no such huge pages; request them in a container's"
                                + " resources.limits"
                        : "medium " + medium + ": the pod requests several huge page sizes; specify one, as in "
                                + meant.get(0).medium());
    }

    /** The volume's own limit or the pod's, whichever is less; 0 if there is none. */
    private static long memory(Pod pod, EmptyDirVolumeSource source) {
        long own = source.getSizeLimit() == null
                ? 0
                : ResourceQuantities.of(source.getSizeLimit()).value();
        long ofPod = PodCgroupLimits.of(pod).memoryBytes();
        return own == 0 || ofPod == 0 ? Math.max(own, ofPod) : Math.min(own, ofPod);
    }
}
