package org.nakhoda.node.stats;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the node's disks hold.
 *
 * @param node the file system with the agent's folders
 * @param images the file system with images and containers' own files, and what images take
 * @param layers what containers have written beside their volumes, by container
 * @param logs by container
 * @param volumes by pod
 * @param podFiles the hosts file and termination messages, by pod
 */
record Storage(
        Optional<Disks.Disk> node,
        Optional<Images> images,
        Map<String, FileUse> layers,
        Map<String, FileUse> logs,
        Map<String, List<VolumeUse>> volumes,
        Map<String, FileUse> podFiles) {
    record Images(Disks.Disk disk, FileUse use) {}
}
