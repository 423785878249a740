package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.Protocol;

class HostPortsTest {
    @Test
    void a_pod_has_its_host_ports_as_long_as_it_has_an_address_and_runs() {
        Pod running = pod();
        Pod starting =
                new PodBuilder(running).editStatus().withPodIPs().endStatus().build();
        Pod finished = new PodBuilder(running)
                .editStatus()
                .withPhase("Succeeded")
                .endStatus()
                .build();
        Pod onHost = new PodBuilder(running)
                .editSpec()
                .withHostNetwork(true)
                .endSpec()
                .build();

        assertThat(HostPorts.read(running, Family.IPV4, Assertions::fail))
                .containsExactly(
                        new HostPorts.HostPort(Optional.empty(), 8081, Protocol.TCP, IpAddress.parse("10.244.0.2"), 80),
                        new HostPorts.HostPort(
                                Optional.of(IpAddress.parse("127.0.0.1")),
                                5353,
                                Protocol.UDP,
                                IpAddress.parse("10.244.0.2"),
                                53));
        assertThat(HostPorts.read(running, Family.IPV6, Assertions::fail))
                .containsExactly(new HostPorts.HostPort(
                        Optional.empty(), 8081, Protocol.TCP, IpAddress.parse("fd00:244::2"), 80));
        assertThat(HostPorts.read(starting, Family.IPV4, Assertions::fail)).isEmpty();
        assertThat(HostPorts.read(finished, Family.IPV4, Assertions::fail)).isEmpty();
        assertThat(HostPorts.read(onHost, Family.IPV4, Assertions::fail)).isEmpty();
    }

    private static Pod pod() {
        return new PodBuilder()
                .withNewSpec()
                .addNewContainer()
                .addNewPort()
                .withContainerPort(80)
                .withHostPort(8081)
                .endPort()
                .addNewPort()
                .withContainerPort(53)
                .withProtocol("UDP")
                .withHostIP("127.0.0.1")
                .withHostPort(5353)
                .endPort()
                .addNewPort()
                .withContainerPort(9090)
                .endPort()
                .endContainer()
                .endSpec()
                .withNewStatus()
                .withPhase("Running")
                .addNewPodIP("10.244.0.2")
                .addNewPodIP("fd00:244::2")
                .endStatus()
                .build();
    }
}
