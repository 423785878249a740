package org.nakhoda.node.container;

import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.ContainerMetadata;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.cri.v1.ImageSpec;
import org.nakhoda.node.cri.v1.KeyValue;
import org.nakhoda.node.cri.v1.LinuxContainerConfig;
import org.nakhoda.node.cri.v1.UserNamespace;
import org.nakhoda.node.objects.ReferencedObjects;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import org.nakhoda.node.runtime.RuntimeHandlerCapabilities;
import org.nakhoda.node.runtime.RuntimeHandlers;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.spec.DownwardApi;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs.Failure;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.nakhoda.node.volume.VolumeSupplementalGroups;

/** A container's configuration for the runtime, out of the pod's specification and what is on the node. */
public final class CriContainerConfigBuilder {

    private final PodDirectoryLayout files;
    private final ContainerMounts mounts;
    private final RuntimeHandlers handlers;
    private final ContainerEnvironment environment;
    private final EffectiveSecurityContext securityContexts;
    private final LinuxResources resources;
    private final NodeResourceManager resourceManager;

    public CriContainerConfigBuilder(
            PodDirectoryLayout files,
            ReferencedObjects objects,
            EffectiveSecurityContext securityContexts,
            LinuxResources resources,
            RuntimeHandlers handlers,
            NodeResourceManager resourceManager) {
        this.files = files;
        this.mounts = new ContainerMounts(files);
        this.handlers = handlers;
        this.environment = new ContainerEnvironment(objects);
        this.securityContexts = securityContexts;
        this.resources = resources;
        this.resourceManager = resourceManager;
    }

    /**
     * What a container is made from.
     *
     * @param round how often all of the pod's containers have been restarted together
     * @param volumes where the pod's volumes are, by name
     * @param debugTarget id of the container whose processes this one is to see
     */
    public record Inputs(
            Pod pod,
            Container container,
            int attempt,
            int round,
            Image image,
            DownwardApi.Placement placement,
            Map<String, Path> volumes,
            Optional<String> debugTarget) {}

    /** @param images those of its image volumes, by the volume's name */
    public ContainerConfig of(Inputs in, Map<String, Image> images) throws ContainerStartException {
        Container container = in.container;
        boolean recursive = abilities(in)
                .filter(RuntimeHandlerCapabilities::recursiveReadOnly)
                .isPresent();
        Map<String, ByteString> variables = environment.of(in);
        ContainerConfig.Builder config = ContainerConfig.newBuilder()
                .setMetadata(ContainerMetadata.newBuilder()
                        .setName(container.getName())
                        .setAttempt(in.attempt))
                .setImage(ImageSpec.newBuilder().setImage(in.image.getId()).setUserSpecifiedImage(container.getImage()))
                .addAllCommand(expanded(container.getCommand(), variables))
                .addAllArgs(expanded(container.getArgs(), variables))
                .setWorkingDir(container.getWorkingDir() == null ? "" : container.getWorkingDir())
                .setLogPath(container.getName() + "/" + in.attempt + ".log")
                .setStdin(Boolean.TRUE.equals(container.getStdin()))
                .setStdinOnce(Boolean.TRUE.equals(container.getStdinOnce()))
                .setTty(Boolean.TRUE.equals(container.getTty()))
                .putAllLabels(labels(in))
                .putAllAnnotations(annotations(in))
                .setLinux(LinuxContainerConfig.newBuilder()
                        .setResources(resources.of(in.pod, container))
                        .setSecurityContext(securityContexts.of(in.pod, container, in.image, in.debugTarget)));
        variables.forEach((name, value) ->
                config.addEnvs(KeyValue.newBuilder().setKey(name).setValue(value)));
        config.getLinuxBuilder().getSecurityContextBuilder().addAllSupplementalGroups(volumeGroups(in.pod));
        mounts.add(in, images, variables, recursive, config);
        try {
            resourceManager.equip(in.pod, container, config);
        } catch (ResourceAllocationException e) {
            throw ContainerStartException.config(e.getMessage());
        }
        UserNamespace users =
                config.getLinux().getSecurityContext().getNamespaceOptions().getUsernsOptions();
        // so that files keep their owners, whichever of the machine's ids the pod has
        config.getMountsBuilderList()
                .forEach(mount -> mount.addAllUidMappings(users.getUidsList()).addAllGidMappings(users.getGidsList()));
        return config.build();
    }

    private List<Long> volumeGroups(Pod pod) throws ContainerStartException {
        try {
            return VolumeSupplementalGroups.of(pod, files);
        } catch (IOException e) {
            throw ContainerStartException.config("cannot read the groups of the pod's volumes: " + e.getMessage());
        }
    }

    /** Empty if the container asks for nothing that depends on them. */
    private Optional<RuntimeHandlerCapabilities> abilities(Inputs in) throws ContainerStartException {
        RequiredRuntimeFeatures needs = new RequiredRuntimeFeatures(in.pod, List.of(in.container));
        if (needs.none() && in.container.getVolumeMounts().stream().noneMatch(ContainerMounts::wantsRecursion)) {
            return Optional.empty();
        }
        RuntimeHandlerCapabilities abilities = handlers.abilities(in.pod)
                .orElseThrow(() -> ContainerStartException.config(
                        "RuntimeClass \"" + in.pod.getSpec().getRuntimeClassName() + "\" cannot be read"));
        Optional<String> lack = needs.unmet(abilities).map(Failure::message);
        if (lack.isPresent()) {
            throw ContainerStartException.config(lack.get());
        }
        return Optional.of(abilities);
    }

    private static List<String> expanded(List<String> words, Map<String, ByteString> variables) {
        List<String> expanded = new ArrayList<>();
        long bytes = 0;
        for (String word : words == null ? List.<String>of() : words) {
            ByteString value = VariableExpansion.expand(word, variables);
            bytes += value.size();
            VariableExpansion.requireWithinLimit(bytes, "command and args");
            expanded.add(value.toStringUtf8());
        }
        return expanded;
    }

    private static Map<String, String> labels(Inputs in) {
        return Map.of(
                RuntimeLabels.POD_NAMESPACE, in.pod.getMetadata().getNamespace(),
                RuntimeLabels.POD_NAME, in.pod.getMetadata().getName(),
                RuntimeLabels.POD_UID, in.pod.getMetadata().getUid(),
                RuntimeLabels.CONTAINER_NAME, in.container.getName());
    }

    private static Map<String, String> annotations(Inputs in) {
        Duration grace = PodSpecs.grace(in.pod);
        String policy = in.container.getTerminationMessagePolicy();
        return Map.of(
                RuntimeLabels.HASH,
                PodSpecs.hash(in.container),
                RuntimeLabels.FIXED_SIZE,
                PodSpecs.fixedSize(in.container),
                RuntimeLabels.FIXED_POD_LIMITS,
                PodSpecs.fixedPodLimits(in.pod, in.container),
                RuntimeLabels.ROUND,
                Integer.toString(in.round),
                RuntimeLabels.RESTART_COUNT,
                Integer.toString(in.attempt),
                RuntimeLabels.TERMINATION_MESSAGE_PATH,
                ContainerMounts.messagePath(in.container),
                RuntimeLabels.TERMINATION_MESSAGE_POLICY,
                policy == null ? "File" : policy,
                RuntimeLabels.POD_GRACE,
                Long.toString(grace.toSeconds()));
    }

    /** After the container of a configuration has started, or failed to. */
    void release(Pod pod, Container container) {
        mounts.release(pod, container);
    }
}
