package org.nakhoda.node.balancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.host.process.HostCommand;

/** Two nodes and a router on one link, all of them network namespaces of the test's own. */
class ProxyNeighborAddressesTest {
    private static final String SHARED = "192.0.2.100";
    private final String prefix = "nkl-" + ProcessHandle.current().pid() + "-";

    @BeforeEach
    void build() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        for (String name : List.of("link", "router", "node1", "node2")) {
            HostCommand.run("ip", "netns", "add", prefix + name);
            in(name, "ip", "link", "set", "lo", "up");
        }
        in("link", "ip", "link", "add", "bridge", "type", "bridge");
        in("link", "ip", "link", "set", "bridge", "up");
        join("router", "192.0.2.1");
        join("node1", "192.0.2.11");
        join("node2", "192.0.2.12");
    }

    @AfterEach
    void remove() throws IOException {
        if ("root".equals(System.getProperty("user.name"))) {
            for (String name : List.of("link", "router", "node1", "node2")) {
                HostCommand.run("ip", "netns", "delete", prefix + name);
            }
        }
    }

    private void join(String name, String address) throws IOException {
        HostCommand.run(
                "ip",
                "link",
                "add",
                name,
                "netns",
                prefix + "link",
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                prefix + name);
        in("link", "ip", "link", "set", name, "master", "bridge", "up");
        in(name, "ip", "address", "add", address + "/24", "dev", "eth0");
        in(name, "ip", "link", "set", "eth0", "up");
        if (!name.equals("router")) {
            in(name, "ip", "route", "add", "default", "via", "192.0.2.1");
        }
    }

    @Test
    void the_link_follows_an_address_from_node_to_node() throws IOException {
        hold("node1", "192.0.2.11");
        // nobody listens there, but to be refused the router must have found the node
        in("router", "bash", "-c", "exec 3<>/dev/tcp/" + SHARED + "/9 || true");
        assertThat(whereTheRouterSends()).isEqualTo(hardware("node1"));
        assertThat(in("node1", "ip", "-4", "address", "show", "dev", "eth0"))
                .containsPattern(SHARED + "/32 .*\\n.*valid_lft \\d+sec");

        // the first node is cut off and cannot say that it lets go
        in("link", "ip", "link", "set", "node1", "down");
        hold("node2", "192.0.2.12");

        assertThat(whereTheRouterSends()).isEqualTo(hardware("node2"));
    }

    private String whereTheRouterSends() throws IOException {
        return in("router", "ip", "neighbour", "show", SHARED).replaceAll("(?s).*lladdr (\\S+).*", "$1");
    }

    private String hardware(String name) throws IOException {
        return in(name, "cat", "/sys/class/net/eth0/address").strip();
    }

    private void hold(String name, String address) throws IOException {
        in(
                name,
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                AddressHolderProcess.class.getName(),
                address,
                SHARED);
    }

    private String in(String name, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", prefix + name));
        all.addAll(List.of(command));
        return HostCommand.run(all.toArray(String[]::new));
    }
}
