package org.nakhoda.node.stats;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.function.ToLongFunction;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.stats.FileSystemStats.Disk;

/** What cAdvisor tells of the machine itself, and of its file systems as the root group's. */
final class MachineMetrics {
    private MachineMetrics() {}

    static void write(PrometheusText text, List<Disk> disks) {
        Labels labels = Labels.of(
                "boot_id",
                MachineInfo.bootId(),
                "machine_id",
                MachineInfo.machineId(),
                "system_uuid",
                MachineInfo.systemUuid());
        text.gauge("machine_cpu_cores", "Number of logical CPU cores.").sample(labels, MachineInfo.processors());
        text.gauge("machine_memory_bytes", "Amount of memory installed on the machine.")
                .sample(labels, MachineInfo.memoryBytes());
        text.gauge("machine_swap_bytes", "Amount of swap memory available on the machine.")
                .sample(labels, MachineInfo.swapBytes());
        text.gauge("machine_scrape_error", "1 if there was an error while getting machine metrics, 0 otherwise.")
                .sample(Labels.EMPTY, 0);
        text.gauge("container_scrape_error", "1 if there was an error while getting container metrics, 0 otherwise")
                .sample(Labels.EMPTY, 0);
        text.gauge(
                        "cadvisor_version_info",
                        "A metric with a constant '1' value labeled by kernel version, OS version, docker version,"
                                + " cadvisor version & cadvisor revision.")
                .sample(
                        Labels.of(
                                "cadvisorRevision",
                                "",
                                "cadvisorVersion",
                                "",
                                "dockerVersion",
                                "",
                                "kernelVersion",
                                MachineInfo.kernel(),
                                "osVersion",
                                MachineInfo.osImage()),
                        1);
        disks(text, disks, "container_fs_inodes_free", "Number of available Inodes", Disk::freeInodes);
        disks(text, disks, "container_fs_inodes_total", "Number of Inodes", Disk::inodes);
        disks(
                text,
                disks,
                "container_fs_limit_bytes",
                "Number of bytes that can be consumed by the container on this filesystem.",
                Disk::capacity);
        disks(
                text,
                disks,
                "container_fs_usage_bytes",
                "Number of bytes that are consumed by the container on this filesystem.",
                Disk::used);
    }

    private static void disks(
            PrometheusText text, List<Disk> disks, String name, String help, ToLongFunction<Disk> value) {
        PrometheusText.Family family = text.gauge(name, help);
        Labels root = CgroupSample.Owner.nobody("/").labels();
        for (Disk disk : disks) {
            family.sample(root.add("device", disk.device()), value.applyAsLong(disk));
        }
    }
}
