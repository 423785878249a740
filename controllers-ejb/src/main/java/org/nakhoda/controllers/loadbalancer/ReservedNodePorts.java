package org.nakhoda.controllers.loadbalancer;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.pod.HostPort;
import org.nakhoda.client.queue.ObjectName;

/** Finds the node ports and host ports that a load balancer at a node's address must leave alone. Ports are named as by {@link LoadBalancerAddressPlan#port}. */
final class ReservedNodePorts {
    private static final String NODE_PORT = "node-port";
    private static final String HOST_PORT = "host-port";

    private final Lister<Service> services;
    private final Lister<Pod> pods;

    ReservedNodePorts(Informer<Service> services, Informer<Pod> pods) {
        services.index(NODE_PORT, ReservedNodePorts::nodePorts);
        pods.index(HOST_PORT, ReservedNodePorts::hostPorts);
        this.services = services;
        this.pods = pods;
    }

    static List<String> nodePorts(Service service) {
        Integer healthCheck = service.getSpec().getHealthCheckNodePort();
        return Stream.concat(
                        service.getSpec().getPorts().stream()
                                .filter(port -> port.getNodePort() != null)
                                .map(port -> LoadBalancerAddressPlan.port(port.getProtocol(), port.getNodePort())),
                        Stream.ofNullable(healthCheck).map(port -> LoadBalancerAddressPlan.port("TCP", port)))
                .distinct()
                .toList();
    }

    /** Empty unless the pod is on a node and has not finished. */
    static List<String> hostPorts(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if (pod.getSpec().getNodeName() == null || "Succeeded".equals(phase) || "Failed".equals(phase)) {
            return List.of();
        }
        return HostPort.of(pod.getSpec()).stream()
                .map(port -> LoadBalancerAddressPlan.port(port.protocol(), port.port()))
                .distinct()
                .toList();
    }

    /** Whether one of the Service's ports is another Service's node port, which is open on every node. */
    boolean conflictsWithNodePort(Service service) {
        return LoadBalancerAddressPlan.ports(service).stream()
                .flatMap(port -> services.indexed(NODE_PORT, port).stream())
                .anyMatch(other -> !ObjectName.of(other).equals(ObjectName.of(service)));
    }

    /** By node name, those of the Service's ports that a pod has as host ports there. The Service's own pods do not count. */
    Map<String, Set<String>> conflictingHostPorts(Service service) {
        Map<String, Set<String>> byNode = new HashMap<>();
        for (String port : LoadBalancerAddressPlan.ports(service)) {
            for (Pod pod : pods.indexed(HOST_PORT, port)) {
                if (!selects(service, pod)) {
                    byNode.computeIfAbsent(pod.getSpec().getNodeName(), node -> new HashSet<>())
                            .add(port);
                }
            }
        }
        return byNode;
    }

    private static boolean selects(Service service, Pod pod) {
        Map<String, String> selector =
                Objects.requireNonNullElse(service.getSpec().getSelector(), Map.of());
        Map<String, String> labels =
                Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
        return service.getMetadata().getNamespace().equals(pod.getMetadata().getNamespace())
                && !selector.isEmpty()
                && labels.entrySet().containsAll(selector.entrySet());
    }
}
