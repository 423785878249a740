package org.nakhoda.node.stats;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A pod's resource usage, in bytes except for counts.
 *
 * @param memory the working set of the pod as a whole
 * @param containerMemory by the container's name
 * @param containerDisk its own files and its logs, by the container's name
 * @param volumes those that are the pod's own and on a disk, by name
 * @param podFiles its hosts file and termination messages
 * @param layers a part of {@code containerDisk} and of {@code inodes}
 */
public record PodUsage(
        Pod pod,
        long memory,
        Map<String, Long> containerMemory,
        Map<String, Long> containerDisk,
        Map<String, Long> volumes,
        long podFiles,
        long inodes,
        Layers layers,
        long processes) {

    /** The files that its containers have written outside of volumes. They lie with the images. */
    public record Layers(long bytes, long inodes) {
        public static final Layers NONE = new Layers(0, 0);
    }

    public long disk() {
        return podFiles
                + Stream.concat(containerDisk.values().stream(), volumes.values().stream())
                        .mapToLong(Long::longValue)
                        .sum();
    }
}
