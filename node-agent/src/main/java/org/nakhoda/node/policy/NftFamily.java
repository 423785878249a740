package org.nakhoda.node.policy;

import java.math.BigInteger;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;

/** The two families of addresses, as nftables writes them. */
enum NftFamily {
    IPV4("ip", "ipv4_addr", "4"),
    IPV6("ip6", "ipv6_addr", "6");

    /** Before {@code saddr} and {@code daddr}. */
    final String keyword;

    final String type;

    /** What the names of this family's sets end with. */
    final String suffix;

    NftFamily(String keyword, String type, String suffix) {
        this.keyword = keyword;
        this.type = type;
        this.suffix = suffix;
    }

    static NftFamily of(IpAddress address) {
        return address.isIpv4() ? IPV4 : IPV6;
    }

    Stream<IpAddress> addresses(NetworkPod pod) {
        return pod.addresses().stream().filter(address -> of(address) == this);
    }

    IpAddress address(BigInteger number) {
        return IpAddress.of(number, this == IPV4 ? 32 : 128);
    }
}
