package org.nakhoda.node.proxy;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.networking.KubeDnsEndpointSlice;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.firewall.Protocol;

/**
 * The addresses and ports that a Service may not take on this node, whatever its status says.
 *
 * <p>At this node's own addresses, node ports, host ports and the cluster's ports come before a load balancer. A node does not know
 * the host ports of other nodes, so it leaves packets for their addresses alone, and the node that receives them decides.
 *
 * @param others the addresses of other nodes and of the masters
 * @param ports the cluster's own ports and the host ports of this node's pods
 * @param nodePorts those that Services have, also for health checks
 * @param serviceNetworks where cluster IPs come from
 * @param podNetworks where pods have their addresses
 */
record ReservedAddresses(
        Set<IpAddress> own,
        Set<IpAddress> others,
        Set<Port> ports,
        Set<Port> nodePorts,
        List<IpRange> serviceNetworks,
        List<IpRange> podNetworks) {
    private static final int SSH_PORT = 22;
    private static final int VXLAN_PORT = 4790;

    record Port(Protocol protocol, int number) {}

    /**
     * @param pods this node's
     * @param masters the slices of the Service {@code kubernetes}
     */
    static ReservedAddresses of(
            Settings settings,
            Collection<Node> nodes,
            Collection<Pod> pods,
            Collection<EndpointSlice> masters,
            Collection<ServiceCIDR> serviceCidrs,
            Set<Port> nodePorts) {
        Set<IpAddress> own = settings.nodeAddresses().stream()
                .flatMap(ReservedAddresses::parse)
                .collect(Collectors.toCollection(HashSet::new));
        Set<IpAddress> others = new HashSet<>();
        for (Node node : nodes) {
            (node.getMetadata().getName().equals(settings.nodeName()) ? own : others).addAll(addresses(node));
        }
        // a node that claims an address of the pool must not switch its load balancer off
        List<IpRange> pool = settings.balancerAddresses().orElse(List.of());
        others.removeIf(address -> within(pool, address));
        Set<IpAddress> apiAddresses = masters.stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .flatMap(ReservedAddresses::parse)
                .collect(Collectors.toSet());
        others.addAll(apiAddresses);
        others.removeAll(own);

        Set<Port> ports = new HashSet<>(Set.of(
                new Port(Protocol.UDP, VXLAN_PORT),
                new Port(Protocol.UDP, KubeDnsEndpointSlice.REMOTE_PORT),
                new Port(Protocol.TCP, KubeDnsEndpointSlice.REMOTE_PORT)));
        Settings.MasterPorts master = settings.masterPorts();
        IntStream.of(
                        SSH_PORT,
                        ProxyHealthz.PORT,
                        settings.apiPort(),
                        settings.kubeletPort(),
                        master.peer(),
                        master.raft(),
                        master.database())
                .forEach(number -> ports.add(new Port(Protocol.TCP, number)));
        settings.metrics().exposedPorts().forEach(number -> ports.add(new Port(Protocol.TCP, number)));
        pods.stream().flatMap(pod -> HostPorts.requested(pod).stream()).forEach(port -> Protocol.tryParse(
                        port.getProtocol())
                .ifPresent(protocol -> ports.add(new Port(protocol, port.getHostPort()))));
        return new ReservedAddresses(
                own,
                others,
                ports,
                nodePorts,
                ServiceNetworks.of(
                        settings,
                        serviceCidrs,
                        Stream.concat(own.stream(), apiAddresses.stream()).collect(Collectors.toSet())),
                settings.clusterCidrs());
    }

    static Set<Port> nodePorts(Service service) {
        Set<Port> ports = new HashSet<>();
        if (service.getSpec() != null) {
            service.getSpec().getPorts().stream()
                    .filter(port -> Protocol.isPort(port.getNodePort()))
                    .forEach(port -> Protocol.tryParse(port.getProtocol())
                            .ifPresent(protocol -> ports.add(new Port(protocol, port.getNodePort()))));
            if (Protocol.isPort(service.getSpec().getHealthCheckNodePort())) {
                ports.add(new Port(Protocol.TCP, service.getSpec().getHealthCheckNodePort()));
            }
        }
        return ports;
    }

    static List<IpAddress> addresses(Node node) {
        return node.getStatus() == null
                ? List.of()
                : node.getStatus().getAddresses().stream()
                        .map(NodeAddress::getAddress)
                        .flatMap(ReservedAddresses::parse)
                        .toList();
    }

    private static Stream<IpAddress> parse(String text) {
        return IpAddress.tryParse(text).stream();
    }

    /** An external IP that is a cluster IP would take that Service's traffic, or the queries to cluster DNS. */
    boolean allowsExternal(IpAddress address) {
        return !address.isLoopback() && !address.isUnspecified() && !within(serviceNetworks, address);
    }

    boolean allowsBalancer(IpAddress address) {
        return allowsExternal(address) && !within(podNetworks, address);
    }

    /** @param ownNodePorts those of the Service that asks, which may use them for its load balancer too */
    boolean isInUse(IpAddress address, Port port, Set<Port> ownNodePorts) {
        return own.contains(address)
                && (ports.contains(port) || (nodePorts.contains(port) && !ownNodePorts.contains(port)));
    }

    private static boolean within(List<IpRange> networks, IpAddress address) {
        return networks.stream().anyMatch(network -> network.toPrefix().contains(address));
    }
}
