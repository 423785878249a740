package org.nakhoda.node.resize;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.pod.EffectivePodResources;
import org.nakhoda.api.pod.Requirements;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.client.pod.ResourceQuantities;

/** Requests and limits of a pod's containers, by name, and those of the pod itself, which may be empty. */
record PodResourceSizes(Map<String, ResourceRequirements> byContainer, ResourceRequirements ofPod) {
    static PodResourceSizes wantedBy(Pod pod) {
        return new PodResourceSizes(
                containers(pod).collect(Collectors.toMap(Container::getName, PodResourceSizes::of)), own(pod));
    }

    /** What an earlier agent has granted, by the status that it wrote. */
    static PodResourceSizes reportedIn(Pod pod) {
        Map<String, ResourceRequirements> sizes = new HashMap<>(wantedBy(pod).byContainer);
        statuses(pod)
                .filter(status -> status.getResources() != null)
                .forEach(status -> sizes.replace(status.getName(), status.getResources()));
        // without pod-level resources, the status has the sum of the containers
        boolean reported = !amounts(own(pod)).equals(Requirements.NONE)
                && pod.getStatus() != null
                && pod.getStatus().getResources() != null;
        return new PodResourceSizes(sizes, reported ? pod.getStatus().getResources() : own(pod));
    }

    static ResourceRequirements own(Pod pod) {
        return pod.getSpec().getResources() == null
                ? new ResourceRequirements()
                : pod.getSpec().getResources();
    }

    /** A container without a limit of its own has its pod's. */
    ResourceList limits(Container container) {
        return amounts(ofPod)
                .limits()
                .with(amounts(byContainer.get(container.getName())).limits().positive());
    }

    static ResourceRequirements of(Container container) {
        return container.getResources() == null ? new ResourceRequirements() : container.getResources();
    }

    static Stream<Container> containers(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream());
    }

    static Stream<ContainerStatus> statuses(Pod pod) {
        return pod.getStatus() == null
                ? Stream.empty()
                : Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream());
    }

    /** In amounts: 1 and 1000m are the same. */
    static Requirements amounts(ResourceRequirements size) {
        return new Requirements(ResourceQuantities.of(size.getRequests()), ResourceQuantities.of(size.getLimits()));
    }

    boolean areThoseOf(Pod pod) {
        return amounts(own(pod)).equals(amounts(ofPod))
                && containers(pod).allMatch(one -> amounts(of(one)).equals(amounts(byContainer.get(one.getName()))));
    }

    /** What the containers and the overhead add up to. It has a limit only where every container has one. */
    static ResourceRequirements total(Pod pod) {
        EffectivePodResources sum = PodResourceRequirements.of(pod.getSpec());
        return new ResourceRequirementsBuilder()
                .withRequests(typed(sum.requests()))
                .withLimits(typed(sum.limits().only(sum::bounded)))
                .build();
    }

    private static Map<String, Quantity> typed(ResourceList amounts) {
        Map<String, Quantity> typed = new TreeMap<>();
        amounts.asMap().forEach((name, amount) -> typed.put(name, new Quantity(amount.toString())));
        return typed;
    }

    /** The pod as if it had asked for these. */
    Pod givenTo(Pod pod) {
        if (areThoseOf(pod)) {
            return pod;
        }
        Pod copy = new PodBuilder(pod).build();
        containers(copy)
                .forEach(one ->
                        one.setResources(new ResourceRequirementsBuilder(byContainer.get(one.getName())).build()));
        copy.getSpec()
                .setResources(
                        amounts(ofPod).equals(Requirements.NONE)
                                ? null
                                : new ResourceRequirementsBuilder(ofPod).build());
        return copy;
    }
}
