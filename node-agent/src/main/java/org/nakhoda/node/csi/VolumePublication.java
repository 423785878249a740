package org.nakhoda.node.csi;

import java.io.IOException;
import java.nio.file.Path;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.host.datadir.MountInfo;

/**
 * The state of one CSI volume of one pod. It is on the disk before the driver is asked for anything, and has all that is needed to undo that
 * when pod, claim and volume are gone from the API. Agents of later builds read it: fields are only added.
 *
 * @param attached whether the volume is of a driver that attaches, and so stands in the node's {@code volumesInUse}
 * @param staging the path; empty if the driver does not stage
 * @param endpoint the driver's socket, for when the agent does not run
 * @param mounted whether the driver has made the target a mount point; some only write files there
 * @param bytes the size that this node has last made it grow to
 */
record VolumePublication(
        Subject subject, Phase phase, boolean attached, String staging, String endpoint, boolean mounted, long bytes) {

    /**
     * @param volume its name in the pod
     * @param name of the PersistentVolume, or again that in the pod
     * @param target where the driver is to put it: a folder, or the file of a block device
     */
    record Subject(
            String podUid,
            String volume,
            CsiVolumeId id,
            String name,
            boolean block,
            boolean readOnly,
            String target) {}

    record Key(String podUid, String volume) {}

    enum Phase {
        /** The driver has done nothing for it. */
        WANTED,
        /** The driver may have done anything. */
        UNCERTAIN,
        PUBLISHED
    }

    static VolumePublication wanted(Subject subject) {
        return new VolumePublication(subject, Phase.WANTED, false, "", "", false, 0);
    }

    Key key() {
        return new Key(subject.podUid, subject.volume);
    }

    CsiVolumeId id() {
        return subject.id;
    }

    Path target() {
        return Path.of(subject.target);
    }

    /** Whether containers can have it. Not so after the machine's restart, when they would write to the bare folder. */
    boolean usable() throws IOException {
        return phase == Phase.PUBLISHED && (!mounted || MountInfo.isAt(target()));
    }

    VolumePublication attaching(boolean needed) {
        return new VolumePublication(subject, phase, needed, staging, endpoint, mounted, bytes);
    }

    VolumePublication begun(String newStaging, Path driver) {
        return new VolumePublication(subject, Phase.UNCERTAIN, attached, newStaging, driver.toString(), false, bytes);
    }

    VolumePublication published(boolean isMount) {
        return new VolumePublication(subject, Phase.PUBLISHED, attached, staging, endpoint, isMount, bytes);
    }

    VolumePublication in(Phase next) {
        return new VolumePublication(subject, next, attached, staging, endpoint, mounted, bytes);
    }

    VolumePublication grownTo(long size) {
        return new VolumePublication(subject, phase, attached, staging, endpoint, mounted, size);
    }
}
