package org.nakhoda.node.spec;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerResizePolicy;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.ImageVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.nakhoda.api.pod.Requirements;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.PodContainers;
import org.nakhoda.client.pod.PodResourceRequirements;

/** Questions to a pod's specification. */
public final class PodSpecs {
    /** Annotation of a pod that comes from a file or a URL, and of its mirror in the API: the hash of what was read. */
    public static final String CONFIG_HASH = "kubernetes.io/config.hash";

    /** Annotation: which source the pod comes from ({@code file}, {@code http}, {@code api}). */
    public static final String CONFIG_SOURCE = "kubernetes.io/config.source";

    /** Annotation of a mirror: the hash of the pod that it shows. */
    public static final String CONFIG_MIRROR = "kubernetes.io/config.mirror";

    private static final int CRITICAL = 2_000_000_000;
    private static final String NEVER = "Never";
    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(30);

    private PodSpecs() {}

    public static boolean isMirror(Pod pod) {
        return annotations(pod).containsKey(CONFIG_MIRROR);
    }

    /** Whether the pod comes from a file or a URL on this node. */
    public static boolean isStatic(Pod pod) {
        String source = annotations(pod).get(CONFIG_SOURCE);
        return source != null && !source.equals("api");
    }

    public static Map<String, String> annotations(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        return annotations == null ? Map.of() : annotations;
    }

    public static int priority(Pod pod) {
        return pod.getSpec().getPriority() == null ? 0 : pod.getSpec().getPriority();
    }

    /** One that the node never evicts. */
    public static boolean isCritical(Pod pod) {
        return isStatic(pod) || isMirror(pod) || priority(pod) >= CRITICAL;
    }

    public static Optional<ImageVolumeSource> imageVolume(Pod pod, String name) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals(name))
                .findFirst()
                .map(Volume::getImage);
    }

    public static boolean hostNetwork(Pod pod) {
        return Boolean.TRUE.equals(pod.getSpec().getHostNetwork());
    }

    /** The group that the pod's volumes belong to. */
    public static Optional<Long> fsGroup(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getSecurityContext()).map(PodSecurityContext::getFsGroup);
    }

    /** An init container that goes on running beside the main containers. */
    public static boolean isSidecar(Container initContainer) {
        return PodContainers.isSidecar(initContainer);
    }

    public static List<Container> sidecars(Pod pod) {
        return pod.getSpec().getInitContainers().stream()
                .filter(PodSpecs::isSidecar)
                .toList();
    }

    public static boolean neverRestarts(Pod pod) {
        return NEVER.equals(pod.getSpec().getRestartPolicy());
    }

    /** Init containers, main containers, and those that were added for debugging. */
    public static List<Container> allContainers(Pod pod) {
        List<Container> all = new ArrayList<>(pod.getSpec().getInitContainers());
        all.addAll(pod.getSpec().getContainers());
        all.addAll(ephemeral(pod));
        return all;
    }

    public static Optional<Container> container(Pod pod, String name) {
        return allContainers(pod).stream().filter(c -> c.getName().equals(name)).findFirst();
    }

    /** Containers added for debugging, as if they were containers like others. */
    public static List<Container> ephemeral(Pod pod) {
        return stream(pod.getSpec().getEphemeralContainers())
                .map(e -> new ContainerBuilder()
                        .withName(e.getName())
                        .withImage(e.getImage())
                        .withImagePullPolicy(e.getImagePullPolicy())
                        .withCommand(e.getCommand())
                        .withArgs(e.getArgs())
                        .withWorkingDir(e.getWorkingDir())
                        .withEnv(e.getEnv())
                        .withEnvFrom(e.getEnvFrom())
                        .withResources(e.getResources())
                        .withVolumeMounts(e.getVolumeMounts())
                        .withVolumeDevices(e.getVolumeDevices())
                        .withSecurityContext(e.getSecurityContext())
                        .withStdin(e.getStdin())
                        .withStdinOnce(e.getStdinOnce())
                        .withTty(e.getTty())
                        .withTerminationMessagePath(e.getTerminationMessagePath())
                        .withTerminationMessagePolicy(e.getTerminationMessagePolicy())
                        .withRestartPolicy(NEVER)
                        .build())
                .toList();
    }

    /** Whose processes a debugging container is to see. */
    public static Optional<String> debugTarget(Pod pod, String name) {
        return stream(pod.getSpec().getEphemeralContainers())
                .filter(e -> e.getName().equals(name))
                .map(EphemeralContainer::getTargetContainerName)
                .filter(target -> target != null && !target.isEmpty())
                .findFirst();
    }

    /** How long the pod's containers may take to end; the deletion's own wish goes before the specification's. */
    public static Duration grace(Pod pod) {
        Long deletion = pod.getMetadata().getDeletionGracePeriodSeconds();
        if (pod.getMetadata().getDeletionTimestamp() != null && deletion != null) {
            // at least a moment, so that the processes hear of it
            return Timestamps.bounded(Math.max(1, deletion));
        }
        Long spec = pod.getSpec().getTerminationGracePeriodSeconds();
        return spec == null ? DEFAULT_GRACE : Timestamps.bounded(Math.max(1, spec));
    }

    /** Of what cannot change in place: a container with another hash has to be made anew. */
    public static String hash(Container container) {
        CRC32 crc = new CRC32();
        crc.update((container.getName() + "\0" + container.getImage()).getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    /** The requests and limits whose change, by the container's own policy, makes it anew. */
    public static String fixedSize(Container container) {
        Requirements size = PodResourceRequirements.requirements(container);
        return fixedResources(container)
                .map(name -> name + "=" + size.requests().get(name).milliValue() + ".."
                        + size.limits().get(name).milliValue())
                .collect(Collectors.joining(","));
    }

    /** The same of the pod's own limits, which hold for a container that has none. */
    public static String fixedPodLimits(Pod pod, Container container) {
        return fixedResources(container)
                .filter(name -> PodResourceRequirements.requirements(container)
                        .limits()
                        .get(name)
                        .isZero())
                .map(name -> name + "="
                        + PodResourceRequirements.requirements(pod.getSpec())
                                .limits()
                                .get(name)
                                .milliValue())
                .collect(Collectors.joining(","));
    }

    private static Stream<String> fixedResources(Container container) {
        return stream(container.getResizePolicy())
                .filter(policy -> "RestartContainer".equals(policy.getRestartPolicy()))
                .map(ContainerResizePolicy::getResourceName)
                .sorted();
    }

    private static <T> Stream<T> stream(List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }
}
