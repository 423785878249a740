package org.nakhoda.node.dra;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequest;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.PodResourceClaimStatus;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.node.resourcemanager.ExtendedResources;

/** Reads the ResourceClaims that a pod names. Pure. */
final class PodClaimNames {
    /** The alias of the claim that serves extended resources, which no claim of the specification can have. */
    static final String EXTENDED = "<extended>";

    private PodClaimNames() {}

    /** @param owned whether it was made for this pod alone */
    record ClaimName(String alias, String name, boolean owned) {}

    static boolean any(Pod pod) {
        return !pod.getSpec().getResourceClaims().isEmpty()
                || ExtendedResources.claim(pod).isPresent();
    }

    static List<ClaimName> of(Pod pod) throws ResourceClaimException {
        List<ClaimName> claims = new ArrayList<>();
        for (PodResourceClaim claim : pod.getSpec().getResourceClaims()) {
            if (claim.getResourceClaimName() != null) {
                claims.add(new ClaimName(claim.getName(), claim.getResourceClaimName(), false));
                continue;
            }
            PodResourceClaimStatus made = Stream.ofNullable(pod.getStatus())
                    .flatMap(status -> status.getResourceClaimStatuses().stream())
                    .filter(one -> one.getName().equals(claim.getName()))
                    .findFirst()
                    .orElseThrow(() -> new ResourceClaimException(
                            "the ResourceClaim for \"" + claim.getName() + "\" has not been created yet"));
            // without a name, the controller has found that none is needed
            if (made.getResourceClaimName() != null) {
                claims.add(new ClaimName(claim.getName(), made.getResourceClaimName(), true));
            }
        }
        ExtendedResources.claim(pod)
                .ifPresent(claim -> claims.add(new ClaimName(EXTENDED, claim.getResourceClaimName(), true)));
        return claims;
    }

    /** @param claim as the API has it */
    static ClaimPreparationRecord use(Pod pod, ClaimName named, Optional<ResourceClaim> claim)
            throws ResourceClaimException {
        String uid = pod.getMetadata().getUid();
        String it = "ResourceClaim " + named.name;
        ObjectMeta metadata = claim.orElseThrow(() -> new ResourceClaimException(it + " not found"))
                .getMetadata();
        if (named.owned && metadata.getOwnerReferences().stream().noneMatch(owner -> uid.equals(owner.getUid()))) {
            throw new ResourceClaimException(it + " was not created for this pod");
        }
        ResourceClaimStatus status = claim.get().getStatus();
        if (status == null
                || status.getAllocation() == null
                || status.getReservedFor().stream().noneMatch(user -> uid.equals(user.getUid()))) {
            throw new ResourceClaimException(
                    it + " is not allocated and reserved for this pod; leave spec.nodeName to the scheduler");
        }
        List<String> drivers = Stream.ofNullable(status.getAllocation().getDevices())
                .flatMap(devices -> devices.getResults().stream())
                .map(DeviceRequestAllocationResult::getDriver)
                .distinct()
                .toList();
        return new ClaimPreparationRecord(
                named.alias, metadata.getNamespace(), named.name, metadata.getUid(), drivers, List.of(), "");
    }

    /** The requests of a claim whose devices a container gets; an empty one stands for all. */
    static List<String> requests(Pod pod, Container container, String alias) {
        if (alias.equals(EXTENDED)) {
            return ExtendedResources.claim(pod).stream()
                    .flatMap(claim -> claim.getRequestMappings().stream())
                    .filter(mapping -> mapping.getContainerName().equals(container.getName()))
                    .map(ContainerExtendedResourceRequest::getRequestName)
                    .toList();
        }
        return Stream.ofNullable(container.getResources())
                .flatMap(resources -> resources.getClaims().stream())
                .filter(claim -> claim.getName().equals(alias))
                .map(claim -> Objects.requireNonNullElse(claim.getRequest(), ""))
                .toList();
    }
}
