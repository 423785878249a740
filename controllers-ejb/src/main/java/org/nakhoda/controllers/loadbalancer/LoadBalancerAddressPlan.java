package org.nakhoda.controllers.loadbalancer;

import io.fabric8.kubernetes.api.model.DaemonEndpoint;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeDaemonEndpoints;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.controllers.context.ControllerManagerConfig.LoadBalancerConfig;

/**
 * Which addresses a service gets. Of nodes: each that is ready and has the service's ports free; with externalTrafficPolicy
 * Local only those with a ready endpoint. Of a pool: one for each family, which no other service has, and which it keeps.
 */
final class LoadBalancerAddressPlan {
    private static final String EXCLUDED = "node.kubernetes.io/exclude-from-external-load-balancers";

    /** The port at which nodes exchange their pods' packets. */
    private static final String VXLAN = "UDP 4790";

    private final LoadBalancerConfig balancers;

    LoadBalancerAddressPlan(LoadBalancerConfig balancers) {
        this.balancers = balancers;
    }

    /** Whether services share the nodes' addresses with node ports and host ports, instead of getting their own from a pool. */
    boolean usesNodeAddresses() {
        return balancers.pool().isEmpty();
    }

    /** Whether a service's addresses are ours to give. */
    static boolean isOurs(Service service) {
        String balancerClass = service.getSpec().getLoadBalancerClass();
        return "LoadBalancer".equals(service.getSpec().getType()) && (balancerClass == null || balancerClass.isEmpty());
    }

    static List<String> present(Service service) {
        return service.getStatus() == null || service.getStatus().getLoadBalancer() == null
                ? List.of()
                : service.getStatus().getLoadBalancer().getIngress().stream()
                        .map(LoadBalancerIngress::getIp)
                        .filter(Objects::nonNull)
                        .toList();
    }

    /**
     * @param present what the service has now
     * @param others the ports that other services and pods have, by address, as {@link #ports} names them
     * @param nodes all of the cluster
     * @param withEndpoints names of nodes with a ready endpoint of the service
     * @return none if there is nothing to give, which may be another thing later
     */
    List<String> addresses(
            Service service,
            List<String> present,
            Map<String, Set<String>> others,
            Collection<Node> nodes,
            Set<String> withEndpoints) {
        return usesNodeAddresses()
                ? ofNodes(service, others, nodes, withEndpoints)
                : ofPool(service, present, others.keySet());
    }

    private List<String> ofNodes(
            Service service, Map<String, Set<String>> others, Collection<Node> nodes, Set<String> withEndpoints) {
        Set<String> ports = ports(service);
        if (balancers.ownPorts().stream().anyMatch(port -> ports.contains("TCP " + port)) || ports.contains(VXLAN)) {
            return List.of();
        }
        boolean local = "Local".equals(service.getSpec().getExternalTrafficPolicy());
        List<Family> families = families(service);
        return nodes.stream()
                .filter(LoadBalancerAddressPlan::takesTraffic)
                .filter(node -> agentPort(node).filter(ports::contains).isEmpty())
                .filter(node ->
                        !local || withEndpoints.contains(node.getMetadata().getName()))
                .sorted(Comparator.comparing(node -> node.getMetadata().getName()))
                .flatMap(node -> addresses(node).stream())
                .filter(address -> families.contains(Family.of(address)))
                .filter(address -> requested(service).map(address::equals).orElse(true))
                .filter(address ->
                        others.getOrDefault(address, Set.of()).stream().noneMatch(ports::contains))
                .distinct()
                .toList();
    }

    private static boolean takesTraffic(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return node.getStatus() != null
                && node.getMetadata().getDeletionTimestamp() == null
                && (labels == null || !labels.containsKey(EXCLUDED))
                && node.getStatus().getConditions().stream()
                        .anyMatch(condition ->
                                "Ready".equals(condition.getType()) && "True".equals(condition.getStatus()));
    }

    /** A worker's agent may listen on another port than the masters'. */
    private static Optional<String> agentPort(Node node) {
        return Optional.ofNullable(node.getStatus().getDaemonEndpoints())
                .map(NodeDaemonEndpoints::getKubeletEndpoint)
                .map(DaemonEndpoint::getPort)
                .map(number -> port("TCP", number));
    }

    /** The addresses at which a node accepts a load balancer's traffic. */
    static List<String> addresses(Node node) {
        List<String> external = addresses(node, "ExternalIP");
        return external.isEmpty() ? addresses(node, "InternalIP") : external;
    }

    /** A node can write any text here, and one invalid address would make the API reject the status of every service. */
    private static List<String> addresses(Node node, String type) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getAddresses().stream())
                .filter(address -> type.equals(address.getType()))
                .flatMap(address -> IpAddress.tryParse(address.getAddress()).stream())
                .filter(address -> address.isGlobalUnicast() || address.isLoopback())
                .map(address -> address.unmapped().toString())
                .toList();
    }

    private List<String> ofPool(Service service, List<String> present, Set<String> taken) {
        List<String> given = new ArrayList<>();
        for (Family family : families(service)) {
            Optional<String> wanted = requested(service).filter(address -> Family.of(address) == family);
            if (wanted.isPresent()) {
                wanted.filter(address -> isFree(address, taken)).ifPresent(given::add);
            } else {
                present.stream()
                        .filter(address -> Family.of(address) == family && isFree(address, taken))
                        .findFirst()
                        .or(() -> free(family, taken))
                        .ifPresent(given::add);
            }
        }
        return given;
    }

    private boolean isFree(String address, Set<String> taken) {
        return !taken.contains(address) && balancers.pool().stream().anyMatch(range -> range.contains(address));
    }

    private Optional<String> free(Family family, Set<String> taken) {
        return balancers.pool().stream()
                .filter(range -> range.family() == family)
                .flatMap(LoadBalancerAddressPlan::all)
                .filter(address -> !taken.contains(address))
                .findFirst();
    }

    private static Stream<String> all(IpRange range) {
        return LongStream.range(0, range.size()).mapToObj(range::address);
    }

    private static Optional<String> requested(Service service) {
        return Optional.ofNullable(service.getSpec().getLoadBalancerIP()).filter(address -> !address.isEmpty());
    }

    private static List<Family> families(Service service) {
        List<String> names = service.getSpec().getIpFamilies();
        return names.isEmpty()
                ? List.of(Family.IPV4)
                : names.stream()
                        .map(name -> Family.IPV6.text().equals(name) ? Family.IPV6 : Family.IPV4)
                        .toList();
    }

    /** Protocol and number of each port. */
    static Set<String> ports(Service service) {
        return service.getSpec().getPorts().stream()
                .map(port -> port(port.getProtocol(), port.getPort()))
                .collect(Collectors.toSet());
    }

    static String port(String protocol, int number) {
        return Objects.requireNonNullElse(protocol, "TCP") + " " + number;
    }
}
