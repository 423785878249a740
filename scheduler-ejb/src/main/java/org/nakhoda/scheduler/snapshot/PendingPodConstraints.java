package org.nakhoda.scheduler.snapshot;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ImageVolumeSource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The constraints that matter only while a pod waits for a node.
 *
 * @param pod its name and those parts that say where it may go; without containers and volumes, for thousands may wait
 * @param images of its containers and volumes, one for each
 * @param features what its node has to declare
 * @param extended what a node may have itself, or a class of devices
 */
public record PendingPodConstraints(
        Pod pod, List<String> images, Set<String> features, List<ExtendedResourceRequest> extended) {
    static PendingPodConstraints of(Pod pod) {
        PodSpec spec = pod.getSpec();
        List<Container> containers = Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                .toList();
        List<String> images = Stream.concat(
                        containers.stream().map(Container::getImage),
                        spec.getVolumes().stream()
                                .map(Volume::getImage)
                                .filter(Objects::nonNull)
                                .map(ImageVolumeSource::getReference))
                .filter(Objects::nonNull)
                .toList();
        return new PendingPodConstraints(
                whatDecides(pod), images, features(spec, containers), ExtendedResourceRequest.of(spec, containers));
    }

    private static Set<String> features(PodSpec spec, List<Container> containers) {
        Set<String> features = new HashSet<>();
        if (containers.stream()
                .flatMap(container -> container.getRestartPolicyRules().stream())
                .anyMatch(rule -> "RestartAllContainers".equals(rule.getAction()))) {
            features.add("RestartAllContainersOnContainerExits");
        }
        if (Boolean.TRUE.equals(spec.getHostNetwork()) && Boolean.FALSE.equals(spec.getHostUsers())) {
            features.add("UserNamespacesHostNetworkSupport");
        }
        return Set.copyOf(features);
    }

    private static Pod whatDecides(Pod pod) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setNamespace(pod.getMetadata().getNamespace());
        metadata.setName(pod.getMetadata().getName());
        metadata.setUid(pod.getMetadata().getUid());
        metadata.setOwnerReferences(pod.getMetadata().getOwnerReferences());
        PodSpec whole = pod.getSpec();
        PodSpec spec = new PodSpec();
        spec.setSchedulerName(whole.getSchedulerName());
        spec.setNodeSelector(whole.getNodeSelector());
        spec.setAffinity(whole.getAffinity());
        spec.setTolerations(whole.getTolerations());
        spec.setTopologySpreadConstraints(whole.getTopologySpreadConstraints());
        spec.setSchedulingGates(whole.getSchedulingGates());
        spec.setPreemptionPolicy(whole.getPreemptionPolicy());
        spec.setResourceClaims(whole.getResourceClaims());
        PodStatus status = new PodStatus();
        if (pod.getStatus() != null) {
            status.setResourceClaimStatuses(pod.getStatus().getResourceClaimStatuses());
        }
        return new Pod(pod.getApiVersion(), pod.getKind(), metadata, spec, status);
    }
}
