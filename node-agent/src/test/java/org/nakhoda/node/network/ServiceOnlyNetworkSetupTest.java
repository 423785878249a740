package org.nakhoda.node.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.host.process.HostCommand;

/** A node, as a network namespace of the test's own, that has an address and no default route. */
class ServiceOnlyNetworkSetupTest {
    private final String node = "nks-" + ProcessHandle.current().pid();

    @BeforeEach
    void makeNode() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        HostCommand.run("ip", "netns", "add", node);
        ip("link set lo up", "link add uplink type bridge", "address add 192.0.2.10/24 dev uplink");
    }

    @AfterEach
    void removeNode() throws IOException {
        if ("root".equals(System.getProperty("user.name"))) {
            HostCommand.run("ip", "netns", "delete", node);
        }
    }

    @Test
    void services_are_reached_by_the_nodes_own_address_and_dns_is_here_whatever_connects_the_pods() throws IOException {
        ServiceOnlyNetworkSetup link = new ServiceOnlyNetworkSetup(
                List.of(IpRange.parse("10.96.0.0/16")), List.of(IpAddress.parse("10.96.0.10")));

        ip(link.commands(List.of("192.0.2.10"), false).toArray(String[]::new));
        ip(link.commands(List.of("192.0.2.10"), true).toArray(String[]::new));

        assertThat(ip("route get 10.96.0.1")).contains("dev nakhoda0", "src 192.0.2.10");
        assertThat(ip("route get 10.96.0.10")).contains("local 10.96.0.10");
        assertThat(ip("route show table main type unicast"))
                .as("routes to pods are the other network's")
                .doesNotContain("10.244");
    }

    private String ip(String... commands) throws IOException {
        List<String> printed = new ArrayList<>();
        for (String command : commands) {
            printed.add(HostCommand.run(("ip -n " + node + " " + command).split(" ")));
        }
        return String.join("", printed);
    }
}
