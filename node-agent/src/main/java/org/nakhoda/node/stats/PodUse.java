package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a pod takes of its machine, in bytes but for what is counted.
 *
 * @param memory the working set of the pod as a whole
 * @param containerMemory by the container's name
 * @param containerDisk its own files and its logs, by the container's name
 * @param volumes those that are the pod's own and on a disk, by name
 */
public record PodUse(
        Pod pod,
        long memory,
        Map<String, Long> containerMemory,
        Map<String, Long> containerDisk,
        Map<String, Long> volumes,
        long inodes,
        long processes) {
    public long disk() {
        return Stream.concat(containerDisk.values().stream(), volumes.values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }
}
