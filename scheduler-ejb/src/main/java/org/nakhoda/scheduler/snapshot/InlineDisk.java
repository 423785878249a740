package org.nakhoda.scheduler.snapshot;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;

/** A disk that a pod names without a claim, and that a node can mount for one writer only. */
public record InlineDisk(String id, boolean shareable) {
    static List<InlineDisk> of(PodSpec spec) {
        List<InlineDisk> disks = new ArrayList<>();
        for (Volume volume : spec.getVolumes()) {
            if (volume.getGcePersistentDisk() != null) {
                var disk = volume.getGcePersistentDisk();
                disks.add(new InlineDisk("GCE disk " + disk.getPdName(), Boolean.TRUE.equals(disk.getReadOnly())));
            } else if (volume.getAwsElasticBlockStore() != null) {
                disks.add(new InlineDisk(
                        "EBS volume " + volume.getAwsElasticBlockStore().getVolumeID(), false));
            } else if (volume.getIscsi() != null) {
                var target = volume.getIscsi();
                disks.add(new InlineDisk("iSCSI target " + target.getIqn(), Boolean.TRUE.equals(target.getReadOnly())));
            } else if (volume.getRbd() != null) {
                var image = volume.getRbd();
                for (String monitor : image.getMonitors()) {
                    disks.add(new InlineDisk(
                            "RBD image " + image.getPool() + "/" + image.getImage() + " at " + monitor,
                            Boolean.TRUE.equals(image.getReadOnly())));
                }
            }
        }
        return List.copyOf(disks);
    }

    public boolean conflictsWith(InlineDisk other) {
        return id.equals(other.id) && !(shareable && other.shareable);
    }
}
