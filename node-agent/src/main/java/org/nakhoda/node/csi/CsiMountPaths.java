package org.nakhoda.node.csi;

import static org.nakhoda.node.volume.PodDirectoryLayout.segment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.nakhoda.host.datadir.MountInfo;
import org.nakhoda.host.process.HostCommand;

/** The directories in which CSI drivers mount, laid out as the kubelet's are, because drivers know those paths and some read them. */
final class CsiMountPaths {
    private static final String CSI = "plugins/kubernetes.io/csi";

    private final Object sharing = new Object();
    private final Path root;
    private final Path ownMount;

    /** @param state the folder of what is written down about drivers' volumes */
    CsiMountPaths(Path root, Path state) {
        this.root = root;
        this.ownMount = state.resolve("own-mount");
    }

    /** Drivers' pods name these as host paths that must be there. */
    void create() throws IOException {
        Files.createDirectories(root.resolve("pods"));
        Files.createDirectories(root.resolve("plugins"));
    }

    /** @param name of the PersistentVolume, or the pod's own for an inline volume */
    Path target(String podUid, String name, boolean block) {
        return block
                ? root.resolve(CSI + "/volumeDevices/publish/" + segment(name) + "/" + segment(podUid))
                : root.resolve("pods/" + segment(podUid) + "/volumes/kubernetes.io~csi/" + segment(name) + "/mount");
    }

    Path staging(VolumePublication.Subject subject) {
        return subject.block()
                ? root.resolve(CSI + "/volumeDevices/staging/" + segment(subject.name()))
                : root.resolve(CSI + "/" + segment(subject.id().driver()) + "/"
                        + subject.id().handleDigest() + "/globalmount");
    }

    /** Lets mounts pass between the host and drivers' containers. With systemd they do so everywhere, and nothing is done. */
    void share() throws IOException {
        synchronized (sharing) {
            String real = root.toRealPath().toString();
            List<String> mounts = HostCommand.run("findmnt", "--noheadings", "--output=PROPAGATION", "--target", real)
                    .lines()
                    .toList();
            if (!mounts.isEmpty() && mounts.get(mounts.size() - 1).contains("shared")) {
                return;
            }
            if (!MountInfo.isAt(Path.of(real))) {
                Files.createDirectories(ownMount.getParent());
                Files.writeString(ownMount, real);
                HostCommand.run("mount", "--rbind", real, real);
            }
            HostCommand.run("mount", "--make-rshared", real);
        }
    }

    /** Takes away the mount that {@link #share} has made, if it has. */
    void unshare() throws IOException {
        if (Files.exists(ownMount)) {
            String mounted = Files.readString(ownMount);
            if (!mounted.isEmpty() && MountInfo.isAt(Path.of(mounted))) {
                HostCommand.run("umount", "--lazy", mounted);
            }
            Files.delete(ownMount);
        }
    }
}
