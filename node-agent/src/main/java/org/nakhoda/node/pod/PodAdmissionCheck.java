package org.nakhoda.node.pod;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodOS;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.HostPort;
import org.nakhoda.client.pod.PodResourceRequirements;
import org.nakhoda.client.pod.RequiredNodeAffinity;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.client.pod.Tolerations;
import org.nakhoda.node.resourcemanager.ExtendedResources;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs.Failure;

/**
 * Decides whether the node admits a pod that is bound to it. Normally the scheduler has seen to that; two schedulers, a pod bound by hand or
 * a node whose labels have changed can make it otherwise. Static pods are asked for their system alone.
 */
@FunctionalInterface
public interface PodAdmissionCheck {
    /** @return why the node refuses the pod; empty if it takes it */
    Optional<Failure> refusal(Pod pod);

    /**
     * @param node empty while the API has not shown it: then every pod is taken
     * @param others that run on the node
     */
    static Optional<Failure> check(Pod pod, Optional<Node> node, Collection<Pod> others) {
        Optional<Failure> foreign = ofAnotherSystem(pod);
        if (foreign.isPresent() || node.isEmpty() || PodSpecs.isStatic(pod)) {
            return foreign;
        }
        ResourceList allocatable = node.get().getStatus() == null
                ? ResourceList.EMPTY
                : ResourceQuantities.of(node.get().getStatus().getAllocatable());
        if (!allocatable.isEmpty()) {
            Optional<Failure> exceeded = exceeded(pod, allocatable, others);
            if (exceeded.isPresent()) {
                return exceeded;
            }
        }
        Map<String, String> labels = node.get().getMetadata().getLabels();
        if (!RequiredNodeAffinity.allows(
                pod.getSpec(), node.get().getMetadata().getName(), labels == null ? Map.of() : labels)) {
            return Optional.of(failed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector"));
        }
        List<Taint> taints =
                node.get().getSpec() == null ? List.of() : node.get().getSpec().getTaints();
        if (taints.stream()
                .filter(taint -> Tolerations.NO_EXECUTE.equals(taint.getEffect()))
                .anyMatch(taint -> !Tolerations.tolerate(pod.getSpec().getTolerations(), taint))) {
            return Optional.of(failed("TaintToleration", "node(s) had taints that the pod didn't tolerate"));
        }
        Collection<HostPort> ports = HostPort.of(pod.getSpec());
        return others.stream()
                        .flatMap(other -> HostPort.of(other.getSpec()).stream())
                        .anyMatch(taken -> ports.stream().anyMatch(taken::conflictsWith))
                ? Optional.of(failed("NodePorts", "node(s) didn't have free ports for the requested pod ports"))
                : Optional.empty();
    }

    private static Optional<Failure> ofAnotherSystem(Pod pod) {
        String label = pod.getMetadata().getLabels().getOrDefault("kubernetes.io/os", "linux");
        if (!label.equals("linux")) {
            return Optional.of(new Failure(
                    "PodOSSelectorNodeLabelDoesNotMatch",
                    "Pod was rejected: its label kubernetes.io/os is " + label + ", and this node runs linux"));
        }
        return Optional.ofNullable(pod.getSpec().getOs())
                .map(PodOS::getName)
                .filter(system -> !system.equals("linux"))
                .map(system -> new Failure(
                        "PodOSNotSupported",
                        "Pod was rejected: its spec.os is " + system + ", and this node runs linux"));
    }

    private static Failure failed(String predicate, String reason) {
        return new Failure(predicate, "Pod was rejected: Predicate " + predicate + " failed: " + reason);
    }

    private static Optional<Failure> exceeded(Pod pod, ResourceList allocatable, Collection<Pod> others) {
        long podsAllowed = allocatable.get("pods").value();
        if (podsAllowed > 0 && others.size() + 1 > podsAllowed) {
            return Optional.of(exceeded("pods", 1, others.size(), podsAllowed));
        }
        ResourceList requests = ofTheNode(pod).positive();
        ResourceList used =
                others.stream().map(PodAdmissionCheck::ofTheNode).reduce(ResourceList.EMPTY, ResourceList::plus);
        for (String resource : inOrder(requests)) {
            boolean ofSomeDriver = resource.indexOf('/') > 0 && !allocatable.has(resource);
            if (!ofSomeDriver
                    && requests.get(resource).add(used.get(resource)).compareTo(allocatable.get(resource)) > 0) {
                return Optional.of(exceeded(
                        resource,
                        units(resource, requests.get(resource)),
                        units(resource, used.get(resource)),
                        units(resource, allocatable.get(resource))));
            }
        }
        return Optional.empty();
    }

    /** An extended resource that a claim serves is none of those that the node counts. */
    private static ResourceList ofTheNode(Pod pod) {
        Set<String> claimed = ExtendedResources.servedByClaim(pod);
        return PodResourceRequirements.of(pod).requests().only(name -> !claimed.contains(name));
    }

    /** The first that is short is the one that the pod's owner reads of. */
    private static List<String> inOrder(ResourceList requests) {
        List<String> names = new ArrayList<>(List.of("cpu", "memory", "ephemeral-storage"));
        names.retainAll(requests.names());
        requests.names().stream().filter(name -> !names.contains(name)).forEach(names::add);
        return names;
    }

    private static long units(String resource, Quantity amount) {
        return resource.equals("cpu") ? amount.milliValue() : amount.value();
    }

    private static Failure exceeded(String resource, long requested, long used, long capacity) {
        return new Failure(
                "OutOf" + resource,
                "Pod was rejected: Node didn't have enough resource: " + resource + ", requested: " + requested
                        + ", used: " + used + ", capacity: " + capacity);
    }
}
