package org.nakhoda.node.policy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.node.firewall.Protocol;
import org.nakhoda.node.spec.PodSpecs;

/**
 * What policies see of a pod that is on the pod network.
 *
 * @param node where it runs
 * @param addresses of both families
 * @param ports those with names: policies may mean them by these
 */
public record NetworkPod(
        String uid,
        String namespace,
        String node,
        Map<String, String> labels,
        List<IpAddress> addresses,
        Set<Port> ports) {
    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    /** A port of a container's. */
    public record Port(String name, Protocol protocol, int number) {}

    /** Empty for pods that have no address of their own: those of the node's network, and those that have ended. */
    public static Optional<NetworkPod> of(Pod pod) {
        PodStatus status = pod.getStatus();
        if (status == null || ENDED.contains(Objects.requireNonNullElse(status.getPhase(), ""))) {
            return Optional.empty();
        }
        List<String> addresses = status.getPodIPs().stream().map(PodIP::getIp).toList();
        return addresses.isEmpty() ? Optional.empty() : of(pod, addresses);
    }

    /** The same with addresses that the pod's status may not show yet. Text that is not an address is left out. */
    public static Optional<NetworkPod> of(Pod pod, List<String> addresses) {
        if (PodSpecs.hostNetwork(pod)) {
            return Optional.empty();
        }
        Map<String, String> labels = pod.getMetadata().getLabels();
        return Optional.of(new NetworkPod(
                pod.getMetadata().getUid(),
                pod.getMetadata().getNamespace(),
                Objects.requireNonNullElse(pod.getSpec().getNodeName(), ""),
                labels == null ? Map.of() : Map.copyOf(labels),
                List.copyOf(addresses.stream()
                        .flatMap(text -> IpAddress.tryParse(text).stream())
                        .toList()),
                ports(pod)));
    }

    private static Set<Port> ports(Pod pod) {
        return Stream.concat(pod.getSpec().getContainers().stream(), PodSpecs.sidecars(pod).stream())
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getName() != null && Protocol.isPort(port.getContainerPort()))
                .flatMap(port -> Protocol.tryParse(port.getProtocol())
                        .map(protocol -> new Port(port.getName(), protocol, port.getContainerPort()))
                        .stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The same, with parts that other pods have, too. */
    NetworkPod sharing(ValueInterner shared) {
        return new NetworkPod(
                uid, shared.one(namespace), shared.one(node), shared.one(labels), addresses, shared.one(ports));
    }

    NetworkPod at(List<IpAddress> newAddresses) {
        return new NetworkPod(uid, namespace, node, labels, List.copyOf(newAddresses), ports);
    }
}
