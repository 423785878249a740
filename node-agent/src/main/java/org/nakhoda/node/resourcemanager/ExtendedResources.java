package org.nakhoda.node.resourcemanager;

import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequest;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodExtendedResourceClaimStatus;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A resource such as {@code example.com/gpu} comes from a device plugin, or from a claim that the scheduler has made for the pod. */
public final class ExtendedResources {
    private ExtendedResources() {}

    public static Optional<PodExtendedResourceClaimStatus> claim(Pod pod) {
        return Optional.ofNullable(pod.getStatus()).map(PodStatus::getExtendedResourceClaimStatus);
    }

    public static Set<String> servedByClaim(Pod pod) {
        return claim(pod).stream()
                .flatMap(claim -> claim.getRequestMappings().stream())
                .map(ContainerExtendedResourceRequest::getResourceName)
                .collect(Collectors.toSet());
    }
}
