package org.nakhoda.node.proxy;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.Protocol;

/**
 * The part of the table that is there without any service: hooks, and the sets and maps by which a packet finds its service
 * in one look-up.
 *
 * <pre>
 *   prerouting, output ──> dispatch: cluster IP, external address, node port, host port ──> a service's chains
 *   input, forward, output: new connections that nobody has taken are refused or dropped
 *   postrouting: what must come back by way of this node gets its address
 * </pre>
 */
final class ProxyBaseRules {
    /** Marks packets whose source must become this node's address. */
    static final String MASQUERADE = "meta mark set meta mark | 0x4000";

    /** {@code address . protocol . port} to the verdict. */
    static final String SERVICES = "services";

    /** {@code protocol . port} to the verdict. */
    static final String NODE_PORTS = "node-ports";

    static final String HOST_PORTS = "host-ports";
    static final String HOST_ADDRESSES = "host-port-addresses";

    /** What has no endpoint that may be used here: refused or dropped. */
    static final String UNSERVED = "unserved";

    static final String UNSERVED_NODE_PORTS = "unserved-node-ports";

    /** Load balancers' addresses that not everybody may use. */
    static final String RESTRICTED = "restricted";

    static final String CLUSTER_ADDRESSES = "cluster-addresses";

    /** Endpoints of this node, which may be their own clients: {@code address . address . protocol . port}. */
    static final String HAIRPINS = "hairpins";

    static final String REFUSE = "goto refuse";

    private ProxyBaseRules() {}

    static String hairpin(IpAddress address, Protocol protocol, int port) {
        return address + " . " + address + " . " + protocol + " . " + port;
    }

    static NftRulesOfOwner of(ProxyNodeConfig site) {
        String ip = site.ip();
        String type = site.addressType();
        String address = ip + " daddr . meta l4proto . th dport vmap @";
        String port = "fib daddr type local meta l4proto . th dport vmap @";
        String nodePort = site.nodePortNetworks().isEmpty()
                ? port
                : ip + " daddr " + ProxyNodeConfig.oneOf(site.nodePortNetworks()) + " " + port;
        NftRulesOfOwner.Builder rules = new NftRulesOfOwner.Builder();
        for (String map : List.of(SERVICES, HOST_ADDRESSES, UNSERVED, RESTRICTED)) {
            rules.map(map, "type " + type + " . inet_proto . inet_service : verdict;");
        }
        for (String map : List.of(NODE_PORTS, HOST_PORTS, UNSERVED_NODE_PORTS)) {
            rules.map(map, "type inet_proto . inet_service : verdict;");
        }
        rules.set(CLUSTER_ADDRESSES, "type " + type + ";");
        rules.set(HAIRPINS, "type " + type + " . " + type + " . inet_proto . inet_service;");

        // before addresses are translated: afterwards nobody knows which one was asked for
        rules.chain("sources-in", "type filter hook prerouting priority -110; policy accept;", "jump sources");
        rules.chain("sources-out", "type filter hook output priority -110; policy accept;", "jump sources");
        rules.chain("sources", "ct state new " + address + RESTRICTED);

        rules.chain("prerouting", "type nat hook prerouting priority -100; policy accept;", "jump dispatch");
        rules.chain("output", "type nat hook output priority -100; policy accept;", "jump dispatch");
        List<String> dispatch = new ArrayList<>();
        if (!site.podNetworks().isEmpty()) {
            // who has a route to the services by way of this node must get the answer by the same way
            dispatch.add(ip + " daddr @" + CLUSTER_ADDRESSES + " " + ip + " saddr != "
                    + ProxyNodeConfig.oneOf(site.podNetworks()) + " " + MASQUERADE);
        }
        dispatch.add(address + SERVICES);
        // The DNS address is local too, and a host port 53 must not get the node's queries.
        site.dnsAddress().ifPresent(dns -> dispatch.add(ip + " daddr " + dns + " return"));
        // A hostIP that is not the node's must not get traffic for other hosts or pods.
        dispatch.addAll(
                List.of(nodePort + NODE_PORTS, "fib daddr type local " + address + HOST_ADDRESSES, port + HOST_PORTS));
        rules.chain("dispatch", dispatch);
        rules.chain("postrouting", postrouting(site));

        rules.chain(
                "input",
                "type filter hook input priority 0; policy accept;",
                "ct state new " + address + UNSERVED,
                "ct state new " + nodePort + UNSERVED_NODE_PORTS);
        rules.chain("forward", "type filter hook forward priority 0; policy accept;", "ct state new jump unanswered");
        rules.chain("local-out", "type filter hook output priority 0; policy accept;", "ct state new jump unanswered");
        site.dnsAddress().ifPresent(dns -> rules.chain(DnsRefusalDropChain.CHAIN, DnsRefusalDropChain.rules(dns)));
        rules.chain("unanswered", unanswered(site, address));
        rules.chain("refuse", "meta l4proto tcp reject with tcp reset", "reject");
        if (site.family() == Family.IPV4) {
            // Node ports are reachable at 127.0.0.1, so routes to loopback are open to pods; they must not use them.
            rules.chain(
                    "guard",
                    "type filter hook prerouting priority -300; policy accept;",
                    "iifname != \"lo\" ip daddr 127.0.0.0/8 drop");
        }
        return rules.build();
    }

    private static List<String> postrouting(ProxyNodeConfig site) {
        String ip = site.ip();
        List<String> rules = new ArrayList<>();
        rules.add("type nat hook postrouting priority 100; policy accept;");
        rules.add("meta mark & 0x4000 != 0 meta mark set meta mark ^ 0x4000 masquerade fully-random");
        // A pod that reaches itself through its service must not see its own address as the source.
        rules.add("ct status dnat " + ip + " saddr . " + ip + " daddr . meta l4proto . th dport @" + HAIRPINS
                + " masquerade fully-random");
        if (site.masquerades() && !site.podNetworks().isEmpty()) {
            List<IpPrefix> kept = new ArrayList<>(site.podNetworks());
            kept.add(IpPrefix.parse(site.family() == Family.IPV4 ? "224.0.0.0/4" : "ff00::/8"));
            rules.add(ip + " saddr " + ProxyNodeConfig.oneOf(site.podNetworks()) + " " + ip + " daddr != "
                    + ProxyNodeConfig.oneOf(kept) + " masquerade fully-random");
        }
        return rules;
    }

    /** What still has a service's address after its translation belongs to no port with endpoints. */
    private static List<String> unanswered(ProxyNodeConfig site, String address) {
        List<String> rules = new ArrayList<>();
        rules.add(address + UNSERVED);
        rules.add(site.ip() + " daddr @" + CLUSTER_ADDRESSES + " " + REFUSE);
        site.dnsAddress().ifPresent(dns -> rules.add(site.ip() + " daddr " + dns + " return"));
        if (!site.serviceNetworks().isEmpty()) {
            rules.add(site.ip() + " daddr " + ProxyNodeConfig.oneOf(site.serviceNetworks()) + " drop");
        }
        return rules;
    }
}
