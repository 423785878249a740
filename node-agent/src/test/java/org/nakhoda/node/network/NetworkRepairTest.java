package org.nakhoda.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.budget.SmallHeap;
import org.nakhoda.node.firewall.TestNamespace;

class NetworkRepairTest {
    @Test
    void routes_addresses_and_kernel_options_are_restored_and_an_intact_network_is_left_alone() throws IOException {
        try (TestNamespace namespace = new TestNamespace()) {
            SmallHeap.run(namespace.enter(), OnNode.class);
        }
    }

    /** Runs in the namespace, because the agent reads the network of its own process. */
    static final class OnNode {
        private static final List<IpRange> OWN =
                List.of(IpRange.parse("10.244.1.0/24"), IpRange.parse("fd00:244:0:1::/64"));
        private static final String STATE =
                "ip -4 route | cut -d' ' -f1-3; ip -6 route | grep fd00: | cut -d' ' -f1-3; ip -o address show scope global | awk '{print $2, $4}' | sort; cat /proc/sys/net/ipv4/ip_forward /proc/sys/net/ipv6/conf/all/forwarding";

        public static void main(String[] arguments) throws IOException {
            shell("""
                    ip link set lo up
                    ip link add uplink type veth peer beyond; ip link set uplink up; ip link set beyond up
                    ip address add 192.0.2.10/24 dev uplink
                    ip link add veth1 type veth peer pod; ip link set veth1 up; ip link set pod up
                    ip address add 10.244.1.1/32 dev veth1; ip route add 10.244.1.2 dev veth1
                    ip address add fd00:244:0:1::1/128 dev veth1 nodad; ip route add fd00:244:0:1::2 dev veth1
                    """);
            NodeAddressDevice bridge = new NodeAddressDevice(
                    List.of(IpRange.parse("10.244.0.0/16"), IpRange.parse("fd00:244::/56")),
                    List.of(IpRange.parse("10.96.0.0/16")),
                    List.of(IpAddress.parse("10.96.0.10")));
            SortedMap<IpPrefix, PeerRoute> peers = new TreeMap<>();
            for (int node : List.of(2, 3)) {
                IpPrefix pods = IpPrefix.parse("10.244." + node + ".0/24");
                peers.put(pods, new PeerRoute(pods, IpAddress.parse("192.0.2." + node), node == 2));
            }
            // comes first and cannot be set, which must not keep the other routes from being set
            IpPrefix unreachable = IpPrefix.parse("10.244.0.0/24");
            peers.put(unreachable, new PeerRoute(unreachable, IpAddress.parse("198.51.100.1"), true));
            AtomicInteger setups = new AtomicInteger();
            NetworkRepair.Setup setup = () -> {
                setups.incrementAndGet();
                Set<String> options = bridge.ensure(OWN);
                NodeRoutes.update(peers, new UplinkInterface(1500, List.of()), OWN);
                return options;
            };
            NetworkRepair repair = new NetworkRepair();
            repair.run(OWN, setup);
            String intact = shell(STATE);
            assertThat(intact).contains("10.244.2.0/24", "10.244.3.0/24");

            for (String damage : List.of(
                    "ip route flush proto 78",
                    "ip route replace 10.244.2.0/24 via 192.0.2.66",
                    "ip route delete 10.96.0.0/16",
                    "ip route delete unreachable fd00:244::/56",
                    "ip address delete 10.96.0.10/32 dev nakhoda0",
                    "ip link delete nakhoda0",
                    "ip link set nakhoda-vxlan down",
                    "ip route delete 10.244.1.2; ip route delete fd00:244:0:1::2",
                    "ip -4 address flush dev veth1",
                    "echo 0 > /proc/sys/net/ipv4/ip_forward",
                    "echo 0 > /proc/sys/net/ipv6/conf/all/forwarding")) {
                repair.run(OWN, setup);
                int settled = setups.get();
                repair.run(OWN, setup);
                assertThat(setups)
                        .as("setups of an intact network before %s", damage)
                        .hasValue(settled);

                shell(damage);
                assertThat(shell(STATE)).as(damage).isNotEqualTo(intact);
                repair.run(OWN, setup);
                assertThat(shell(STATE)).as(damage).isEqualTo(intact);
            }
        }

        private static String shell(String script) throws IOException {
            return HostCommand.run("bash", "-ec", script);
        }
    }
}
