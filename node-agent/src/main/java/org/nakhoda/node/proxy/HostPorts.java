package org.nakhoda.node.proxy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.Protocol;

/**
 * The ports of this node that lead to a pod ({@code hostPort}): at all of the node's addresses, or at {@code hostIP}. The pod
 * sees who calls, unless that is the node by its loopback address or the pod itself.
 */
final class HostPorts {

    private static final Set<String> FINISHED = Set.of("Succeeded", "Failed");

    private HostPorts() {}

    /** @param hostAddress empty: all of the node's */
    record HostPort(
            Optional<IpAddress> hostAddress, int hostPort, Protocol protocol, IpAddress podAddress, int podPort) {}

    /**
     * What a pod asks for and can have already, in one family.
     *
     * @param problems is given a sentence for each port that is left out because it is invalid
     */
    static List<HostPort> read(Pod pod, Family family, Consumer<String> problems) {
        if (Boolean.TRUE.equals(pod.getSpec().getHostNetwork()) || pod.getStatus() == null) {
            return List.of();
        }
        Optional<IpAddress> address = pod.getStatus().getPodIPs().stream()
                .flatMap(ip -> IpAddress.tryParse(ip.getIp()).stream())
                .filter(ip -> Family.of(ip) == family)
                .findFirst();
        List<HostPort> ports = new ArrayList<>();
        for (ContainerPort port : requested(pod)) {
            Optional<IpAddress> host = IpAddress.tryParse(port.getHostIP()).map(IpAddress::unmapped);
            Optional<Protocol> protocol = Protocol.tryParse(port.getProtocol());
            if (host.isEmpty() && port.getHostIP() != null && !port.getHostIP().isEmpty()) {
                problems.accept("Host port " + port.getHostPort() + " is not opened: its hostIP is not an IP address.");
            } else if (protocol.isEmpty()
                    || !Protocol.isPort(port.getHostPort())
                    || !Protocol.isPort(port.getContainerPort())) {
                problems.accept("Host port " + port.getHostPort()
                        + " is not opened: its protocol, hostPort or containerPort is invalid.");
            } else {
                Optional<IpAddress> at = host.filter(ip -> !ip.isUnspecified());
                if (address.isPresent() && at.map(ip -> Family.of(ip) == family).orElse(true)) {
                    ports.add(new HostPort(
                            at, port.getHostPort(), protocol.get(), address.get(), port.getContainerPort()));
                }
            }
        }
        return ports;
    }

    /** The host ports of a pod that has not finished, also of one in the node's network. */
    static List<ContainerPort> requested(Pod pod) {
        if (pod.getStatus() != null
                && FINISHED.contains(Objects.requireNonNullElse(pod.getStatus().getPhase(), ""))) {
            return List.of();
        }
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .map(Container::getPorts)
                .flatMap(List::stream)
                .filter(port -> port.getHostPort() != null && port.getHostPort() != 0)
                .toList();
    }

    /** @param pod {@code namespace/name} */
    static NftRulesOfOwner rules(String pod, List<HostPort> ports, ProxyNodeConfig site) {
        NftRulesOfOwner.Builder rules = new NftRulesOfOwner.Builder();
        for (HostPort port : ports) {
            String chain = "host-"
                    + ChainName.of(
                            pod + ":" + port.hostPort()
                                    + port.hostAddress()
                                            .map(address -> "@" + address)
                                            .orElse(""),
                            port.protocol());
            List<String> way = new ArrayList<>();
            if (site.family() == Family.IPV4) {
                way.add("ip saddr 127.0.0.0/8 " + ProxyBaseRules.MASQUERADE);
            }
            Endpoint target = new Endpoint(port.podAddress(), port.podPort(), true, true, false, Set.of(), Set.of());
            way.add("meta l4proto " + port.protocol() + " dnat to " + site.target(target));
            rules.chain(chain, way);
            String key = port.protocol() + " . " + port.hostPort();
            if (port.hostAddress().isEmpty()) {
                rules.element(ProxyBaseRules.HOST_PORTS, key, "goto " + chain);
            } else {
                rules.element(ProxyBaseRules.HOST_ADDRESSES, port.hostAddress().get() + " . " + key, "goto " + chain);
            }
            rules.element(
                    ProxyBaseRules.HAIRPINS,
                    ProxyBaseRules.hairpin(port.podAddress(), port.protocol(), port.podPort()));
        }
        return rules.build();
    }
}
