package org.nakhoda.node.proxy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.config.settings.Settings;

/** The node that the proxy's tests are on. */
final class ProxyNodeFixtures {
    static final ProxyNodeConfig IPV4 = ipv4(true);

    static final ProxyNodeConfig IPV6 = new ProxyNodeConfig(
            Family.IPV6,
            "here",
            IpAddress.parse("fd00:2::10"),
            "east",
            List.of(IpPrefix.parse("fd00:244::/56")),
            List.of(IpPrefix.parse("fd00:96::/108")),
            List.of(),
            true,
            Optional.of(IpAddress.parse("fd00:96::a")));

    static final Settings SETTINGS = Settings.of(Map.of(
            "data-dir",
            "/nonexistent",
            "node-name",
            "here",
            "node-address",
            "192.0.2.10,fd00:2::10",
            "cluster-cidr",
            "10.244.0.0/16,fd00:244::/56",
            "service-cidr",
            "10.96.0.0/16,fd00:96::/108"));

    static final ReservedAddresses RESERVED =
            ReservedAddresses.of(SETTINGS, List.of(), List.of(), List.of(), List.of(), Set.of());

    private ProxyNodeFixtures() {}

    static ProxyNodeConfig ipv4(boolean masquerades, String... nodePortNetworks) {
        return new ProxyNodeConfig(
                Family.IPV4,
                "here",
                IpAddress.parse("192.0.2.10"),
                "east",
                List.of(IpPrefix.parse("10.244.0.0/16")),
                List.of(IpPrefix.parse("10.96.0.0/16")),
                Stream.of(nodePortNetworks).map(IpPrefix::parse).toList(),
                masquerades,
                Optional.of(IpAddress.parse("10.96.0.10")));
    }
}
