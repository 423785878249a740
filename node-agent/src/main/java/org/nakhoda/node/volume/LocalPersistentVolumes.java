package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.client.volume.DirectoryVolumeConventions;
import org.nakhoda.client.volume.VolumeAnnotations;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.objects.ReferencedObjects;

/**
 * Volumes that a pod has by a claim: directories of this agent, and the paths, devices and NFS exports that an administrator chose. Where each one is
 * stays written down with the pod, so that containers can start again while the API server cannot be asked.
 */
final class LocalPersistentVolumes {
    private final PodDirectoryLayout files;
    private final ReferencedObjects objects;
    private final Supplier<Optional<Node>> node;
    private final PodEvents events;

    /** @param node this one; empty while it is not known */
    LocalPersistentVolumes(
            PodDirectoryLayout files, ReferencedObjects objects, Supplier<Optional<Node>> node, PodEvents events) {
        this.events = events;
        this.files = files;
        this.objects = objects;
        this.node = node;
    }

    Path prepare(Pod pod, Volume volume, Optional<Long> group) throws IOException, VolumeException {
        // Once for each pod, as in Kubernetes. Otherwise a pod could have its volume walked at every sync by changing
        // the root's group.
        boolean setsGroup = !VolumeManager.isReadOnly(pod, volume.getName())
                && remembered(pod, volume.getName()).isEmpty();
        PersistentVolume persistent = BoundClaim.of(pod, volume, objects, node).volume();
        Path path = persistent.getSpec().getNfs() == null
                ? path(persistent)
                : new NfsMounts(new KubeletVolumePaths(files.kubelet()))
                        .mount(
                                pod.getMetadata().getUid(),
                                persistent.getMetadata().getName(),
                                persistent.getSpec().getNfs(),
                                persistent.getSpec().getMountOptions());
        boolean localDirectory = persistent.getSpec().getLocal() != null && !isBlock(persistent);
        // Kubernetes does not manage the ownership of hostPath and NFS volumes.
        if (setsGroup && group.isPresent() && localDirectory) {
            applyGroup(pod, path, group.get());
        }
        if (isBlock(persistent)) {
            createLink(files.blockDevice(pod.getMetadata().getUid(), volume.getName()), path);
        }
        createLink(link(pod, volume.getName()), path);
        if (localDirectory) {
            new KubeletVolumePaths(files.kubelet())
                    .show(
                            pod.getMetadata().getUid(),
                            KubeletVolumePaths.Plugin.LOCAL_VOLUME,
                            persistent.getMetadata().getName(),
                            path);
        }
        return path;
    }

    private static boolean isBlock(PersistentVolume volume) {
        return "Block".equals(volume.getSpec().getVolumeMode());
    }

    private void applyGroup(Pod pod, Path path, long group) throws IOException {
        boolean skipped = FsGroupOwnership.isSkippedByPolicy(pod, path, group)
                || (FsGroupOwnership.isGiven(path, group) && files.isClaimedByAPod(path));
        if (!skipped) {
            FsGroupOwnership.give(path, group)
                    .ifPresent(warning -> events.warning(pod, "", FsGroupOwnership.EVENT_REASON, warning));
        }
    }

    private Path path(PersistentVolume volume) throws IOException, VolumeException {
        String name = "persistentvolume \"" + volume.getMetadata().getName() + "\"";
        if (volume.getSpec().getCsi() != null) {
            throw new VolumeException(name + " is not mounted yet");
        }
        if (isBlock(volume)) {
            if (volume.getSpec().getLocal() == null) {
                throw new VolumeException(name + " has volumeMode Block, which needs a local or a CSI volume");
            }
            return HostPaths.resolve(volume.getSpec().getLocal().getPath(), "BlockDevice");
        }
        if (volume.getSpec().getHostPath() != null) {
            return HostPaths.resolve(
                    volume.getSpec().getHostPath().getPath(),
                    volume.getSpec().getHostPath().getType());
        }
        if (volume.getSpec().getLocal() == null) {
            throw new VolumeException(
                    name + " is of a type that this node does not support; it supports csi, hostPath, local and nfs");
        }
        String path = volume.getSpec().getLocal().getPath();
        Optional<String> uid = DirectoryVolumeConventions.uid(path);
        return uid.isPresent() ? directory(volume, uid.get()) : HostPaths.resolve(path, "Directory");
    }

    /**
     * Created for the first pod and never again, so that no pod takes an empty directory for its data. That it has existed is recorded
     * on the node at once, and a moment later on the PersistentVolume, which outlasts the node's disk.
     */
    private Path directory(PersistentVolume volume, String claimUid) throws IOException, VolumeException {
        Path directory = files.persistent(claimUid);
        Path marker = files.createdMarker(claimUid);
        if (!Files.exists(directory)) {
            if (Files.exists(marker) || VolumeAnnotations.has(volume, DirectoryVolumeConventions.USED)) {
                throw new VolumeException("the directory " + directory + " of persistentvolume \""
                        + volume.getMetadata().getName() + "\" is missing on this node. Mount its disk or restore its"
                        + " files. To start again with an empty volume, run on the node: mkdir -p -m 777 " + directory);
            }
            Files.createDirectories(directory);
            FileModes.set(directory, 0777);
        }
        if (!Files.exists(marker)) {
            Files.createDirectories(marker.getParent());
            Files.write(marker, new byte[0]);
        }
        return directory;
    }

    private static void createLink(Path link, Path path) throws IOException {
        if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(path)) {
            return;
        }
        Files.createDirectories(link.getParent());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, path);
    }

    /** Where a volume was when the pod had it last on this node. */
    Optional<Path> remembered(Pod pod, String volume) {
        Path link = link(pod, volume);
        try {
            return Files.isSymbolicLink(link)
                    ? Optional.of(Files.readSymbolicLink(link))
                            .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Path link(Pod pod, String volume) {
        return files.claimed(pod.getMetadata().getUid(), volume);
    }
}
