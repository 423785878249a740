package org.nakhoda.api.pod;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What a pod as a whole takes from its node: its containers run together, its init containers one after the other, its
 * sidecars from their turn to the end; what is stated for the pod itself counts instead of the sum, and the runtime's
 * overhead comes on top.
 *
 * @param initContainers in the order in which they start
 * @param whole what is stated for the pod itself; empty if the specification does not speak of it
 * @param resizeRefused whether the node has said that it will never grant what is wanted
 */
public record EffectivePodResources(
        List<ResizableRequirements> containers,
        List<InitContainer> initContainers,
        Optional<ResizableRequirements> whole,
        ResourceList overhead,
        boolean resizeRefused) {

    /** Only a sidecar is there long enough to be resized. */
    public record InitContainer(boolean sidecar, ResizableRequirements resources) {
        public InitContainer {
            resources = sidecar ? resources : ResizableRequirements.fixed(resources.wanted());
        }
    }

    /** With what the node has said about a resize. */
    public static EffectivePodResources of(JsonNode pod) {
        return PodResourcesReader.resources(pod.path("spec"), pod.path("status"));
    }

    /** By the specification alone. */
    public static EffectivePodResources ofSpec(JsonNode spec) {
        return PodResourcesReader.resources(spec, MissingNode.getInstance());
    }

    /** Whether a pod may state a resource for itself. */
    public static boolean ofWholePod(String resource) {
        return resource.equals("cpu") || resource.equals("memory") || resource.startsWith("hugepages-");
    }

    public ResourceList requests() {
        return requests(ResourceList.EMPTY);
    }

    /** @param assumed what a container counts for that does not mention a resource; one that asks for zero does */
    public ResourceList requests(ResourceList assumed) {
        ResourceList together = together(container -> assumed.with(container.requests(resizeRefused)));
        return whole.map(pod -> replaced(together, pod.wanted().requests(), pod.requests(resizeRefused)))
                .orElse(together)
                .plus(overhead);
    }

    /** What the containers request, without what is stated for the pod and without overhead. */
    public ResourceList containerRequests() {
        return together(container -> container.requests(resizeRefused));
    }

    /** A resource of which some container may use any amount can have a limit here all the same: see {@link #bounded}. */
    public ResourceList limits() {
        ResourceList together = containerLimits();
        ResourceList all = whole.map(pod -> replaced(together, pod.wanted().limits(), pod.limits(resizeRefused)))
                .orElse(together);
        return all.plus(overhead.only(name -> !all.get(name).isZero()));
    }

    public ResourceList containerLimits() {
        return together(container -> container.limits(resizeRefused));
    }

    /** Whether {@link #limits} of a resource hold for the pod: it has one itself, or there is one at each of its moments. */
    public boolean bounded(String resource) {
        return whole.stream()
                        .anyMatch(pod -> !pod.wanted().limits().get(resource).isZero())
                || Stream.concat(
                                containers.stream().map(container -> container.limits(resizeRefused)),
                                moments(container -> container.limits(resizeRefused)).stream())
                        .noneMatch(limits -> limits.get(resource).isZero());
    }

    public QosClass qosClass() {
        return QosClass.of(whole.filter(pod -> statedAsWhole())
                .map(pod -> List.of(pod.wanted()))
                .orElseGet(() -> Stream.concat(
                                containers.stream(), initContainers.stream().map(InitContainer::resources))
                        .map(ResizableRequirements::wanted)
                        .toList()));
    }

    /** Whether the pod itself requests something. */
    public boolean requestsAsWhole() {
        return whole.stream()
                .anyMatch(pod -> pod.wanted().requests().names().stream().anyMatch(EffectivePodResources::ofWholePod));
    }

    /** Whether requests or limits are stated for the pod itself. */
    public boolean statedAsWhole() {
        return requestsAsWhole()
                || whole.stream().anyMatch(pod -> pod.wanted().limits().names().stream()
                        .anyMatch(EffectivePodResources::ofWholePod));
    }

    /** What the pod's author asks for, without what its runtime adds. */
    public EffectivePodResources withoutOverhead() {
        return new EffectivePodResources(containers, initContainers, whole, ResourceList.EMPTY, resizeRefused);
    }

    private ResourceList together(Function<ResizableRequirements, ResourceList> amounts) {
        ResourceList running = ResourceList.EMPTY;
        for (ResizableRequirements container : containers) {
            running = running.plus(amounts.apply(container));
        }
        for (InitContainer container : initContainers) {
            if (container.sidecar()) {
                running = running.plus(amounts.apply(container.resources()));
            }
        }
        for (ResourceList moment : moments(amounts)) {
            running = running.max(moment);
        }
        return running;
    }

    /** What is taken while each of the init containers starts: the sidecars before it still run. */
    private List<ResourceList> moments(Function<ResizableRequirements, ResourceList> amounts) {
        List<ResourceList> moments = new ArrayList<>(initContainers.size());
        ResourceList sidecars = ResourceList.EMPTY;
        for (InitContainer container : initContainers) {
            ResourceList now = sidecars.plus(amounts.apply(container.resources()));
            moments.add(now);
            if (container.sidecar()) {
                sidecars = now;
            }
        }
        return moments;
    }

    /** @param stated whose names count, with the amounts of {@code effective} */
    private static ResourceList replaced(ResourceList together, ResourceList stated, ResourceList effective) {
        Map<String, Quantity> ofPod = new HashMap<>();
        stated.names().stream()
                .filter(EffectivePodResources::ofWholePod)
                .forEach(name -> ofPod.put(name, effective.get(name)));
        return together.with(ResourceList.of(ofPod));
    }
}
