package org.nakhoda.node.container;

import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.nakhoda.node.container.CriContainerConfigBuilder.Inputs;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.cri.v1.ImageSpec;
import org.nakhoda.node.cri.v1.Mount;
import org.nakhoda.node.cri.v1.MountPropagation;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.volume.FileModes;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.nakhoda.node.volume.SubPaths;
import org.nakhoda.node.volume.VolumeException;
import org.nakhoda.node.volume.VolumeManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What is mounted into a container: its volumes, the pod's hosts file, and the file for its last words. */
final class ContainerMounts {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerMounts.class);
    private static final String DEFAULT_MESSAGE_PATH = "/dev/termination-log";
    private static final String HOSTS = "/etc/hosts";

    private final PodDirectoryLayout files;

    ContainerMounts(PodDirectoryLayout files) {
        this.files = files;
    }

    static String messagePath(Container container) {
        String path = container.getTerminationMessagePath();
        return path == null || path.isEmpty() ? DEFAULT_MESSAGE_PATH : path;
    }

    /** @param recursive whether the runtime can make a mount read-only with all that is mounted below it */
    void add(
            Inputs in,
            Map<String, Image> images,
            Map<String, ByteString> variables,
            boolean recursive,
            ContainerConfig.Builder config)
            throws ContainerStartException {
        List<String> taken = new ArrayList<>();
        for (VolumeMount mount : in.container().getVolumeMounts()) {
            Mount.Builder made = images.containsKey(mount.getName())
                    ? ofImage(in, mount, images.get(mount.getName()), variables)
                    : ofHost(in, mount, variables);
            config.addMounts(made.setContainerPath(
                            mount.getMountPath().startsWith("/") ? mount.getMountPath() : "/" + mount.getMountPath())
                    .setRecursiveReadOnly(recursive && wantsRecursion(mount)));
            taken.add(withoutTrailingSlashes(mount.getMountPath()));
        }
        String uid = in.pod().getMetadata().getUid();
        if (!taken.contains(HOSTS)) {
            config.addMounts(Mount.newBuilder()
                    .setContainerPath(HOSTS)
                    .setHostPath(files.etcHosts(uid).toString()));
        }
        String messagePath = messagePath(in.container());
        if (!taken.contains(messagePath)) {
            config.addMounts(Mount.newBuilder()
                    .setContainerPath(messagePath)
                    .setHostPath(messageFile(uid, in.container().getName()).toString()));
        }
    }

    /** The lookbehind keeps the time linear, however many slashes a pod puts into the path. */
    static String withoutTrailingSlashes(String path) {
        return path.replaceFirst("(?<!/)/++$", "");
    }

    /** Undoes what {@link #add} has mounted on the node. What stays goes with the pod. */
    void release(Pod pod, Container container) {
        try {
            SubPaths.release(files.pins(pod.getMetadata().getUid(), container.getName()));
        } catch (IOException e) {
            LOG.warn(
                    "Failed to unmount the subPaths of {} in pod {}: {}",
                    container.getName(),
                    pod.getMetadata().getName(),
                    e.toString());
        }
    }

    private Path messageFile(String uid, String container) throws ContainerStartException {
        Path directory = files.terminationMessages(uid, container);
        Path file = directory.resolve(UUID.randomUUID().toString().substring(0, 8));
        try {
            Files.createDirectories(directory);
            Files.createFile(file);
            // whoever the container runs as may write it
            FileModes.set(file, 0666);
            return file;
        } catch (IOException e) {
            throw new ContainerStartException(
                    "CreateContainerError", "failed to create the termination message file: " + e);
        }
    }

    static boolean wantsRecursion(VolumeMount mount) {
        return "Enabled".equals(mount.getRecursiveReadOnly()) || "IfPossible".equals(mount.getRecursiveReadOnly());
    }

    /** As the pod has it, with its variables; empty for none. */
    static String subPath(VolumeMount mount) {
        return Stream.of(mount.getSubPathExpr(), mount.getSubPath())
                .filter(path -> path != null && !path.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static String subPath(VolumeMount mount, Map<String, ByteString> variables) {
        String given = subPath(mount);
        return given.equals(mount.getSubPathExpr()) ? VariableExpansion.text(given, variables) : given;
    }

    private static Mount.Builder ofImage(Inputs in, VolumeMount mount, Image image, Map<String, ByteString> variables)
            throws ContainerStartException {
        String subPath = subPath(mount, variables);
        if (subPath.startsWith("/") || Path.of(subPath).normalize().startsWith("..")) {
            throw ContainerStartException.config("subPath \"" + subPath + "\" of volumeMount \"" + mount.getName()
                    + "\" must be relative and without '..'");
        }
        return Mount.newBuilder()
                .setImage(ImageSpec.newBuilder()
                        .setImage(image.getId())
                        .setUserSpecifiedImage(PodSpecs.imageVolume(in.pod(), mount.getName())
                                .orElseThrow()
                                .getReference()))
                .setImageSubPath(subPath)
                .setReadonly(true);
    }

    private Mount.Builder ofHost(Inputs in, VolumeMount mount, Map<String, ByteString> variables)
            throws ContainerStartException {
        Path volume = in.volumes().get(mount.getName());
        if (volume == null) {
            throw ContainerStartException.config("cannot find volume \"" + mount.getName()
                    + "\" to mount into container \"" + in.container().getName() + "\"");
        }
        String subPath = subPath(mount, variables);
        Path source = volume;
        if (!subPath.isEmpty()) {
            try {
                source = SubPaths.resolve(volume, subPath);
                // such a container is privileged, and its mounts have to reach the volume itself
                if (!"Bidirectional".equals(mount.getMountPropagation())) {
                    source = SubPaths.pin(
                            volume,
                            source,
                            files.pins(
                                    in.pod().getMetadata().getUid(),
                                    in.container().getName()));
                }
            } catch (VolumeException e) {
                throw ContainerStartException.config("failed to prepare subPath for volumeMount \"" + mount.getName()
                        + "\" of container \"" + in.container().getName() + "\": " + e.getMessage());
            }
        }

        return Mount.newBuilder()
                .setHostPath(source.toString())
                .setReadonly(
                        Boolean.TRUE.equals(mount.getReadOnly()) || VolumeManager.isReadOnly(in.pod(), mount.getName()))
                .setPropagation(
                        switch (mount.getMountPropagation() == null ? "None" : mount.getMountPropagation()) {
                            case "HostToContainer" -> MountPropagation.PROPAGATION_HOST_TO_CONTAINER;
                            case "Bidirectional" -> MountPropagation.PROPAGATION_BIDIRECTIONAL;
                            default -> MountPropagation.PROPAGATION_PRIVATE;
                        });
    }
}
