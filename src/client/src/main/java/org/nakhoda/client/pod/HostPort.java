package org.nakhoda.client.pod;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Set;
import java.util.stream.Collectors;

/** A port that a pod takes from its node itself. */
public record HostPort(String ip, String protocol, int port) {
    private static final String ANY = "0.0.0.0";

    /** Those of the containers that run all the time. */
    public static Set<HostPort> of(PodSpec spec) {
        return PodContainers.lasting(spec)
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getHostPort() != null && port.getHostPort() > 0)
                .map(HostPort::of)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static HostPort of(ContainerPort port) {
        return new HostPort(
                port.getHostIP() == null || port.getHostIP().isEmpty() ? ANY : port.getHostIP(),
                port.getProtocol() == null || port.getProtocol().isEmpty() ? "TCP" : port.getProtocol(),
                port.getHostPort());
    }

    /** Whether two pods with these ports can't be on one node. */
    public boolean conflictsWith(HostPort other) {
        return port == other.port
                && protocol.equals(other.protocol)
                && (ip.equals(other.ip) || ip.equals(ANY) || other.ip.equals(ANY));
    }
}
