package org.nakhoda.node.proxy;

import java.util.List;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange.Family;

/**
 * The chain that drops the kernel's refusals of DNS queries while the DNS process restarts. A resolver that is refused fails at once, but
 * one that hears nothing asks again.
 */
public final class DnsRefusalDropChain {
    static final String CHAIN = "dns-refusals";

    private DnsRefusalDropChain() {}

    static List<String> rules(IpAddress dns) {
        String ip = ProxyNodeConfig.keyword(Family.of(dns));
        String icmp = dns.isIpv4() ? "icmp" : "icmpv6";
        return List.of(
                "type filter hook output priority 0; policy accept;",
                icmp + " type destination-unreachable " + icmp + " code port-unreachable ct original " + ip + " daddr "
                        + dns + " ct protocol udp ct original proto-dst 53 drop",
                // a reset that answers a SYN has the sequence number 0
                ip + " saddr " + dns + " tcp sport 53 tcp flags & rst != 0 tcp sequence 0 drop");
    }

    /** An nft script that adds the chain to the table of an earlier release. */
    public static String additionToTable(IpAddress dns) {
        return "table " + ProxyRuleset.table(Family.of(dns)) + " {\nchain " + CHAIN + " {\n"
                + String.join("\n", rules(dns)) + "\n}\n}\n";
    }
}
