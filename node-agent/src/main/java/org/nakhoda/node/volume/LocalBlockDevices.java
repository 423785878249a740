package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeDevice;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.resourcemanager.ContainerEdits;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;

/** Gives containers the devices of {@code local} volumes with {@code volumeMode: Block}. */
public final class LocalBlockDevices implements NodeResourceManager {
    private final PodDirectoryLayout files;

    public LocalBlockDevices(PodDirectoryLayout files) {
        this.files = files;
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) throws ResourceAllocationException {
        for (VolumeMount mount : container.getVolumeMounts()) {
            if (device(pod, mount.getName()).isPresent()) {
                throw new ResourceAllocationException("volume " + mount.getName()
                        + " has volumeMode Block, but is specified in volumeMounts; list it in volumeDevices");
            }
        }
        for (VolumeDevice wanted : container.getVolumeDevices()) {
            device(pod, wanted.getName())
                    .ifPresent(device -> ContainerEdits.offerDevice(
                            config,
                            wanted.getDevicePath(),
                            device.toString(),
                            VolumeManager.isReadOnly(pod, wanted.getName()) ? "r" : "rwm"));
        }
    }

    /** Empty unless the volume is a local block volume. */
    private Optional<Path> device(Pod pod, String volume) throws ResourceAllocationException {
        Path link = files.blockDevice(pod.getMetadata().getUid(), volume);
        try {
            return Files.isSymbolicLink(link) ? Optional.of(link.toRealPath()) : Optional.empty();
        } catch (IOException e) {
            throw new ResourceAllocationException("the device of volume " + volume + " is missing: " + e.getMessage());
        }
    }
}
