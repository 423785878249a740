package org.nakhoda.node.stats;

import java.time.Instant;
import java.util.List;
import org.nakhoda.node.stats.FileSystemStats.Disk;
import org.nakhoda.node.stats.NodeUsage.PodUsage;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The parts of the summary that tell of disks. What is not known is left out. */
final class StorageSummary {
    private final StorageStats storage;
    private final String time;

    StorageSummary(StorageStats storage, Instant now) {
        this.storage = storage;
        this.time = StatsSummary.time(now);
    }

    void node(ObjectNode node) {
        storage.node()
                .ifPresent(disk -> disk(node.putObject("fs"), disk, new DiskUsage(disk.used(), disk.usedInodes())));
        ObjectNode runtime = node.putObject("runtime");
        storage.images().ifPresent(images -> {
            disk(runtime.putObject("imageFs"), images.disk(), images.use());
            disk(runtime.putObject("containerFs"), images.disk(), images.use());
        });
    }

    void container(ObjectNode container, String id) {
        storage.images()
                .ifPresent(images -> disk(
                        container.putObject("rootfs"),
                        images.disk(),
                        storage.layers().getOrDefault(id, DiskUsage.NONE)));
        storage.node()
                .ifPresent(disk ->
                        disk(container.putObject("logs"), disk, storage.logs().getOrDefault(id, DiskUsage.NONE)));
    }

    void pod(ObjectNode entry, PodUsage pod) {
        List<VolumeUsage> volumes =
                storage.volumes().getOrDefault(pod.pod().pod().uid(), List.of());
        if (!volumes.isEmpty()) {
            ArrayNode list = entry.putArray("volume");
            volumes.forEach(volume -> volume(list.addObject(), pod, volume));
        }
        DiskUsage own = storage.podFiles().getOrDefault(pod.pod().pod().uid(), DiskUsage.NONE);
        for (CgroupSample container : pod.containers()) {
            String id = container.owner().name();
            own = own.and(storage.layers().getOrDefault(id, DiskUsage.NONE))
                    .and(storage.logs().getOrDefault(id, DiskUsage.NONE));
        }
        for (VolumeUsage volume : volumes) {
            own = volume.ephemeral() ? own.and(volume.use()) : own;
        }
        DiskUsage all = own;
        storage.node().ifPresent(disk -> disk(entry.putObject("ephemeral-storage"), disk, all));
    }

    private void volume(ObjectNode entry, PodUsage pod, VolumeUsage volume) {
        disk(entry, volume.disk(), volume.use());
        entry.put("name", volume.name());
        volume.claim().ifPresent(claim -> entry.putObject("pvcRef")
                .put("name", claim)
                .put("namespace", pod.pod().pod().namespace()));
    }

    private void disk(ObjectNode entry, Disk disk, DiskUsage use) {
        entry.put("time", time)
                .put("availableBytes", disk.available())
                .put("capacityBytes", disk.capacity())
                .put("usedBytes", use.bytes())
                .put("inodesFree", disk.freeInodes())
                .put("inodes", disk.inodes())
                .put("inodesUsed", use.inodes());
    }
}
