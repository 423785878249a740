package org.nakhoda.node.stats;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The usage of the node's disks.
 *
 * @param node the file system with the agent's folders
 * @param images the file system with images and containers' own files, and what images take
 * @param layers what containers have written beside their volumes, by container
 * @param logs by container
 * @param volumes by pod
 * @param podFiles the hosts file and termination messages, by pod
 */
record StorageStats(
        Optional<FileSystemStats.Disk> node,
        Optional<Images> images,
        Map<String, DiskUsage> layers,
        Map<String, DiskUsage> logs,
        Map<String, List<VolumeUsage>> volumes,
        Map<String, DiskUsage> podFiles) {
    record Images(FileSystemStats.Disk disk, DiskUsage use) {}
}
