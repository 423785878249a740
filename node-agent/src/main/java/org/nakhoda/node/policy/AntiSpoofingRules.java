package org.nakhoda.node.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.node.firewall.NftTable.Chain;

/**
 * Rules that keep a pod from sending under another address, which would escape its own egress policies and satisfy other pods' ingress
 * policies. A pod with {@code NET_RAW} can forge the source of a packet, and any pod can wrap a forged packet in VXLAN for a node to unwrap.
 */
final class AntiSpoofingRules {
    /** The CNI plugin {@code ptp} names the node's end of a pod's link. */
    private static final String FROM_POD = "iifname \"veth*\"";

    private static final String VXLAN = "ct direction original udp dport 4790";

    private AntiSpoofingRules() {}

    /** @param podNetworks of the whole cluster, at most one of each family */
    static Map<String, Chain> chains(List<IpPrefix> podNetworks) {
        List<String> input = new ArrayList<>(List.of(FROM_POD + " " + VXLAN + " drop"));
        List<String> forward = new ArrayList<>();
        for (IpPrefix network : podNetworks) {
            String ip = NftFamily.of(network.address()).keyword;
            // Nodes send VXLAN from and to their own addresses, never their gateway addresses in the pod network.
            input.add(VXLAN + " " + ip + " saddr " + network + " drop");
            input.add(VXLAN + " " + ip + " daddr " + network + " drop");
            // After masquerading, the receiving node could not tell this from the sending node's own packets.
            forward.add(VXLAN + " " + ip + " saddr " + network + " " + ip + " daddr != " + network + " drop");
        }
        return Map.of(
                "guard-source",
                        new Chain(
                                "type filter hook prerouting priority raw; policy accept;",
                                List.of(FROM_POD + " fib saddr . iif oif missing drop")),
                "guard-input", new Chain("type filter hook input priority filter; policy accept;", input),
                "guard-forward", new Chain("type filter hook forward priority filter; policy accept;", forward));
    }
}
