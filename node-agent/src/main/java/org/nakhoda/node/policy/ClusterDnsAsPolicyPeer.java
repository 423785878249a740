package org.nakhoda.node.policy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.node.firewall.Protocol;

/**
 * The node's DNS server as egress policies see it: as a CoreDNS pod, which is what policies written for Kubernetes expect.
 *
 * @param addresses where it answers; none if policies do not apply to it
 * @param podNetworks where CoreDNS pods would have their addresses
 */
record ClusterDnsAsPolicyPeer(List<IpAddress> addresses, List<IpPrefix> podNetworks) {
    static final ClusterDnsAsPolicyPeer EXEMPT = new ClusterDnsAsPolicyPeer(List.of(), List.of());
    static final String NAMESPACE = "kube-system";
    private static final int PORT = 53;

    NetworkPod asPod() {
        return new NetworkPod(
                "",
                NAMESPACE,
                "",
                Map.of("k8s-app", "kube-dns"),
                addresses,
                Set.of(
                        new NetworkPod.Port("dns", Protocol.UDP, PORT),
                        new NetworkPod.Port("dns-tcp", Protocol.TCP, PORT)));
    }

    /** Blocks that allow the whole pod network would allow CoreDNS, so the server's address is added to them. */
    void addTo(NftFamily family, IntervalSet blocks) {
        if (podNetworks.stream()
                .anyMatch(network -> NftFamily.of(network.address()) == family && blocks.contains(network))) {
            family.addresses(asPod()).map(IpPrefix::of).forEach(blocks::add);
        }
    }

    /** The start of a rule for each address, which matches queries. */
    Stream<String> queries(NftFamily family) {
        return family.addresses(asPod())
                .map(address -> family.keyword + " daddr " + address + " meta l4proto { tcp, udp } th dport " + PORT);
    }
}
