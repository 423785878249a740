package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nakhoda.node.budget.PodWorkerHeapBudget;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.objects.ReferencedObjects;
import org.nakhoda.node.spec.DownwardApi;
import org.nakhoda.node.spec.PodSpecs;

/**
 * Sets up and removes a pod's volumes on this node. {@link #prepare} makes them and brings what comes from the cluster up to date; it can be
 * called at any time and again. What is secret stays in memory.
 */
public final class VolumeManager {
    private final PodDirectoryLayout files;
    private final ReferencedObjects objects;
    private final PodCertificates certificates;
    private final PodWorkerHeapBudget budget = new PodWorkerHeapBudget(48 << 20);
    private final LocalPersistentVolumes claimed;
    private final CsiMountedVolumes drivers;
    private final KubeletVolumePaths layout;
    private final VolumeMetrics metrics;

    /** @param node this one; empty while it is not known */
    public VolumeManager(
            PodDirectoryLayout files,
            ReferencedObjects objects,
            Supplier<Optional<Node>> node,
            CsiMountedVolumes drivers,
            PodCertificates certificates,
            VolumeMetrics metrics,
            PodEvents events) {
        this.metrics = metrics;
        this.certificates = certificates;
        this.drivers = drivers;
        this.files = files;
        this.layout = new KubeletVolumePaths(files.kubelet());
        this.objects = objects;

        this.claimed = new LocalPersistentVolumes(files, objects, node, events);
    }

    /**
     * @return where each volume is on the node, by name
     * @throws VolumeException naming the first volume that cannot be had
     */
    public Map<String, Path> prepare(Pod pod, DownwardApi.Placement placement) throws VolumeException {
        Map<String, Path> paths = new LinkedHashMap<>();
        for (Volume volume : pod.getSpec().getVolumes()) {
            if (volume.getImage() != null) {
                continue; // the runtime mounts it
            }
            long began = System.nanoTime();
            try (PodWorkerHeapBudget.Lease lease = budget.lease()) {
                Path path = prepare(pod, placement, volume, new ProjectedVolumeContent(objects, certificates, lease));
                Optional<KubeletVolumePaths.Plugin> plugin = KubeletVolumePaths.Plugin.of(volume);
                if (plugin.isPresent()) {
                    layout.show(pod.getMetadata().getUid(), plugin.get(), volume.getName(), path);
                }
                paths.put(volume.getName(), path);
            } catch (KubernetesClientException e) {
                // what was written before serves on while the API server cannot be asked
                paths.put(volume.getName(), existing(pod, volume.getName(), e));
            } catch (IOException | VolumeException e) {
                throw new VolumeException(
                        "MountVolume.SetUp failed for volume \"" + volume.getName() + "\" : " + e.getMessage(), e);
            } finally {
                metrics.prepared(
                        pod,
                        volume,
                        drivers.path(pod, volume.getName()).isPresent(),
                        paths.containsKey(volume.getName()),
                        began);
            }
        }
        try {
            layout.create(pod.getMetadata().getUid());
            VolumeSupplementalGroups.save(pod, files, objects);
        } catch (IOException e) {
            throw new VolumeException("Failed to set up the pod's volumes: " + e.getMessage(), e);
        }
        return paths;
    }

    private Path existing(Pod pod, String name, KubernetesClientException failure) throws VolumeException {
        String uid = pod.getMetadata().getUid();
        return Stream.of(files.volume(uid, name), files.memoryVolume(uid, name))
                .filter(directory -> Files.exists(directory.resolve(AtomicWriter.DATA)))
                .findFirst()
                .or(() -> claimed.remembered(pod, name))
                .orElseThrow(() -> new VolumeException(
                        "MountVolume.SetUp failed for volume \"" + name + "\" : the API server request failed: "
                                + failure.getMessage(),
                        failure));
    }

    private Path prepare(Pod pod, DownwardApi.Placement placement, Volume volume, ProjectedVolumeContent content)
            throws IOException, VolumeException {
        String uid = pod.getMetadata().getUid();
        Optional<Long> group = PodSpecs.fsGroup(pod);
        if (volume.getEmptyDir() != null) {
            return EmptyDirs.prepare(pod, files.volume(uid, volume.getName()), volume.getEmptyDir(), group);
        }
        if (volume.getHostPath() != null) {
            return HostPaths.resolve(
                    volume.getHostPath().getPath(), volume.getHostPath().getType());
        }
        if (volume.getNfs() != null) {
            return new NfsMounts(layout).mount(uid, volume.getName(), volume.getNfs(), List.of());
        }
        if (volume.getConfigMap() != null) {
            return written(files.volume(uid, volume.getName()), content.of(pod, volume.getConfigMap()), group);
        }
        if (volume.getSecret() != null) {
            return written(files.memoryVolume(uid, volume.getName()), content.of(pod, volume.getSecret()), group);
        }
        if (volume.getDownwardAPI() != null) {
            VolumePayload payload = content.of(
                    pod,
                    placement,
                    volume.getDownwardAPI().getItems(),
                    volume.getDownwardAPI().getDefaultMode());
            return written(files.volume(uid, volume.getName()), payload, group);
        }
        if (volume.getProjected() != null) {
            Path directory = files.memoryVolume(uid, volume.getName());
            try {
                return written(directory, content.of(pod, placement, volume.getName(), volume.getProjected()), group);
            } catch (VolumeException e) {
                if (e.isPending() && Files.exists(directory.resolve(AtomicWriter.DATA))) {
                    return directory;
                }
                throw e;
            }
        }
        Optional<Path> ofDriver = drivers.path(pod, volume.getName());
        if (ofDriver.isPresent() || volume.getCsi() != null) {
            return ofDriver.orElseThrow(() -> new VolumeException("its driver has not mounted it yet"));
        }
        if (volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null) {
            return claimed.prepare(pod, volume, group);
        }
        throw new VolumeException(
                "this node supports volumes of the types emptyDir, hostPath, configMap, secret,"
                        + " downwardAPI, projected, image, nfs, csi, ephemeral and persistentVolumeClaim (of csi, hostPath, local and nfs volumes)");
    }

    private Path written(Path directory, VolumePayload payload, Optional<Long> group) throws IOException {
        if (directory.startsWith(files.memory())) {
            AgentMounts.ensureMemory(files.memory(), 0);
        }
        new AtomicWriter(directory, group.orElse(null)).write(payload);
        if (group.isPresent()) {
            Files.setAttribute(directory, "unix:gid", group.get().intValue());
        }
        FileModes.set(directory, group.isPresent() ? FileModes.SET_GID | 0777 : 0777);
        return directory;
    }

    /** Whatever its containers say: what the agent writes, and a claim or a driver's volume that the pod uses for reading only. */
    public static boolean isReadOnly(Pod pod, String volume) {
        return pod.getSpec().getVolumes().stream()
                .filter(one -> one.getName().equals(volume))
                .anyMatch(one -> one.getConfigMap() != null
                        || one.getSecret() != null
                        || one.getDownwardAPI() != null
                        || one.getProjected() != null
                        || (one.getCsi() != null
                                && Boolean.TRUE.equals(one.getCsi().getReadOnly()))
                        || (one.getPersistentVolumeClaim() != null
                                && Boolean.TRUE.equals(
                                        one.getPersistentVolumeClaim().getReadOnly())));
    }

    /** Unmounts and deletes everything of a pod that is gone. */
    public void remove(String uid) throws IOException {
        layout.remove(uid);
        AgentMounts.removeAll(files.pod(uid));
        DirectoryTrees.delete(files.memoryOf(uid));
        DirectoryTrees.delete(files.pod(uid));
        objects.forget(uid);
        metrics.removed(uid);
        certificates.forget(uid);
    }
}
