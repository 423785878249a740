package org.nakhoda.node.csi;

import static org.nakhoda.node.volume.PodFiles.segment;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.client.host.Command;
import org.nakhoda.client.host.Mount;
import org.nakhoda.node.spec.PodSpecs;

/** The folder in which drivers mount, laid out as the kubelet's is: they know its paths, and some read them. */
final class KubeletFolder {
    private static final String CSI = "plugins/kubernetes.io/csi";

    private final Object sharing = new Object();
    private final Path root;
    private final Path ownMount;

    /** @param state the folder of what is written down about drivers' volumes */
    KubeletFolder(Path root, Path state) {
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

    Path staging(Publication.Subject subject) {
        return subject.block()
                ? root.resolve(CSI + "/volumeDevices/staging/" + segment(subject.name()))
                : root.resolve(CSI + "/" + segment(subject.id().driver()) + "/"
                        + subject.id().handleDigest() + "/globalmount");
    }

    /** Whether the pod is a driver's, or another that wants to pass on or to see what is mounted here. */
    boolean isWatchedBy(Pod pod) {
        Set<String> propagating = PodSpecs.allContainers(pod).stream()
                .flatMap(container -> container.getVolumeMounts().stream())
                .filter(mount -> mount.getMountPropagation() != null && !"None".equals(mount.getMountPropagation()))
                .map(VolumeMount::getName)
                .collect(Collectors.toSet());
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getHostPath() != null && propagating.contains(volume.getName()))
                .anyMatch(volume -> Path.of(volume.getHostPath().getPath()).startsWith(root));
    }

    /** Lets mounts pass between the host and drivers' containers. With systemd they do so everywhere, and nothing is done. */
    void share() throws IOException {
        synchronized (sharing) {
            String real = root.toRealPath().toString();
            List<String> mounts = Command.run("findmnt", "--noheadings", "--output=PROPAGATION", "--target", real)
                    .lines()
                    .toList();
            if (!mounts.isEmpty() && mounts.get(mounts.size() - 1).contains("shared")) {
                return;
            }
            if (!Mount.isAt(Path.of(real))) {
                Files.createDirectories(ownMount.getParent());
                Files.writeString(ownMount, real);
                Command.run("mount", "--rbind", real, real);
            }
            Command.run("mount", "--make-rshared", real);
        }
    }

    /** Takes away the mount that {@link #share} has made, if it has. */
    void unshare() throws IOException {
        if (Files.exists(ownMount)) {
            String mounted = Files.readString(ownMount);
            if (!mounted.isEmpty() && Mount.isAt(Path.of(mounted))) {
                Command.run("umount", "--lazy", mounted);
            }
            Files.delete(ownMount);
        }
    }
}
