package org.nakhoda.node.stats;

import java.util.Optional;

/**
 * The disk usage of one volume of a pod.
 *
 * @param claim by which the pod has it; empty for a volume of the pod's own
 * @param disk that it is on
 * @param ephemeral whether it counts as the pod's use of the node's disk
 */
record VolumeUsage(String name, Optional<String> claim, FileSystemStats.Disk disk, DiskUsage use, boolean ephemeral) {}
