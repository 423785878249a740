package org.nakhoda.scheduler.cycle;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The rules once more, as their documentation states them: over the API's objects, by brute force, sharing no code with the plugins. */
record ReferenceScheduler(Collection<Node> nodes, Collection<Pod> pods) {
    boolean allows(Pod pod, Node node) {
        return selects(pod, node)
                && tolerates(pod, node)
                && !Boolean.TRUE.equals(node.getSpec().getUnschedulable())
                && hasRoom(pod, node)
                && hasCompany(pod, node)
                && placed().noneMatch(other ->
                        shuns(pod, other, node, nodeOf(other)) || shuns(other, pod, node, nodeOf(other)))
                && pod.getSpec().getTopologySpreadConstraints().stream()
                        .allMatch(constraint -> spreads(pod, constraint, node));
    }

    private Stream<Pod> placed() {
        return pods.stream().filter(pod -> nodeOf(pod) != null);
    }

    private Node nodeOf(Pod pod) {
        return nodes.stream()
                .filter(node ->
                        node.getMetadata().getName().equals(pod.getSpec().getNodeName()))
                .findAny()
                .orElse(null);
    }

    private static String label(HasMetadata object, String key) {
        return object.getMetadata().getLabels().get(key);
    }

    private static boolean selects(Pod pod, Node node) {
        return pod.getSpec().getNodeSelector().entrySet().stream()
                .allMatch(wanted -> wanted.getValue().equals(label(node, wanted.getKey())));
    }

    private static boolean tolerates(Pod pod, Node node) {
        return node.getSpec().getTaints().isEmpty()
                || !pod.getSpec().getTolerations().isEmpty();
    }

    private boolean hasRoom(Pod pod, Node node) {
        List<Container> all = Stream.concat(
                        placed().filter(other -> nodeOf(other).equals(node)), Stream.of(pod))
                .map(one -> one.getSpec().getContainers().get(0))
                .toList();
        int cpu = all.stream()
                .mapToInt(one -> Integer.parseInt(
                        one.getResources().getRequests().get("cpu").getAmount()))
                .sum();
        return cpu
                        <= Integer.parseInt(
                                node.getStatus().getAllocatable().get("cpu").getAmount())
                && all.stream().filter(one -> !one.getPorts().isEmpty()).count() <= 1;
    }

    private static boolean matches(LabelSelector selector, Pod pod) {
        return selector.getMatchLabels().entrySet().stream()
                .allMatch(wanted -> wanted.getValue().equals(label(pod, wanted.getKey())));
    }

    private static boolean matches(Pod owner, PodAffinityTerm term, Pod other) {
        return matches(term.getLabelSelector(), other)
                && (term.getNamespaceSelector() != null
                        || owner.getMetadata()
                                .getNamespace()
                                .equals(other.getMetadata().getNamespace()));
    }

    private static boolean near(Node one, Node other, String key) {
        return label(one, key) != null && label(one, key).equals(label(other, key));
    }

    private boolean hasCompany(Pod pod, Node node) {
        List<PodAffinityTerm> terms =
                pod.getSpec().getAffinity().getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution();
        Predicate<Pod> wanted = other -> terms.stream().allMatch(term -> matches(pod, term, other));
        boolean first = wanted.test(pod)
                && placed().filter(wanted).noneMatch(other -> terms.stream()
                        .anyMatch(term -> label(nodeOf(other), term.getTopologyKey()) != null));
        return terms.stream()
                .allMatch(term -> label(node, term.getTopologyKey()) != null
                        && (first
                                || placed().filter(wanted)
                                        .anyMatch(other -> near(node, nodeOf(other), term.getTopologyKey()))));
    }

    private static boolean shuns(Pod owner, Pod other, Node one, Node another) {
        return owner
                .getSpec()
                .getAffinity()
                .getPodAntiAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution()
                .stream()
                .anyMatch(term -> matches(owner, term, other) && near(one, another, term.getTopologyKey()));
    }

    private boolean spreads(Pod pod, TopologySpreadConstraint constraint, Node node) {
        String key = constraint.getTopologyKey();
        List<Node> counted = nodes.stream()
                .filter(one -> pod.getSpec().getTopologySpreadConstraints().stream()
                        .allMatch(any -> label(one, any.getTopologyKey()) != null))
                .filter(one -> constraint.getNodeAffinityPolicy().equals("Ignore") || selects(pod, one))
                .filter(one -> constraint.getNodeTaintsPolicy().equals("Ignore") || tolerates(pod, one))
                .toList();
        ToLongFunction<Node> around = one -> placed().filter(other -> counted.contains(nodeOf(other))
                        && near(one, nodeOf(other), key)
                        && other.getMetadata().getDeletionTimestamp() == null
                        && other.getMetadata()
                                .getNamespace()
                                .equals(pod.getMetadata().getNamespace())
                        && matches(constraint.getLabelSelector(), other))
                .count();
        long domains = counted.stream().map(one -> label(one, key)).distinct().count();
        long lowest = domains < constraint.getMinDomains()
                ? 0
                : counted.stream().mapToLong(around).min().orElseThrow();
        return label(node, key) != null
                && around.applyAsLong(node) + (matches(constraint.getLabelSelector(), pod) ? 1 : 0) - lowest
                        <= constraint.getMaxSkew();
    }
}
