package org.nakhoda.node.proxy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange.Family;

/**
 * What the rules of one IP family depend on besides Services: the node and its networks.
 *
 * @param nodeAddress the node's own, of this family if it has one
 * @param zone the node's label {@code topology.kubernetes.io/zone}, or empty
 * @param podNetworks where pods have their addresses; empty if that is not known for this family
 * @param serviceNetworks where cluster IPs come from
 * @param nodePortNetworks those of the node's addresses that take node ports; empty for all
 * @param masquerades whether pods reach the world by the node's address; a network of somebody else's sees to that itself
 * @param dnsAddress the cluster IP at which the node itself answers as long as its service has no endpoints
 */
record ProxyNodeConfig(
        Family family,
        String nodeName,
        IpAddress nodeAddress,
        String zone,
        List<IpPrefix> podNetworks,
        List<IpPrefix> serviceNetworks,
        List<IpPrefix> nodePortNetworks,
        boolean masquerades,
        Optional<IpAddress> dnsAddress) {

    ProxyNodeConfig {
        podNetworks = List.copyOf(podNetworks);
        serviceNetworks = List.copyOf(serviceNetworks);
        nodePortNetworks = List.copyOf(nodePortNetworks);
    }

    /** The family's keyword in nft, before {@code saddr} and {@code daddr}. */
    String ip() {
        return keyword(family);
    }

    static String keyword(Family family) {
        return family == Family.IPV4 ? "ip" : "ip6";
    }

    String addressType() {
        return family == Family.IPV4 ? "ipv4_addr" : "ipv6_addr";
    }

    /** An address with a port, as the target of a translation. */
    String target(Endpoint endpoint) {
        return endpoint.address().toUrlHost() + ":" + endpoint.port();
    }

    static String oneOf(List<IpPrefix> networks) {
        String all = networks.stream().map(IpPrefix::toString).collect(Collectors.joining(", "));
        return networks.size() == 1 ? all : "{ " + all + " }";
    }
}
