package org.nakhoda.node.proxy;

import java.util.List;
import org.nakhoda.api.settings.IpRange.Family;

/** The node that the proxy's tests are on. */
final class Sites {
    static final Site IPV4 = ipv4(true);

    static final Site IPV6 = new Site(
            Family.IPV6,
            "here",
            "fd00:2::10",
            "east",
            List.of("fd00:244::/56"),
            List.of("fd00:96::/108"),
            List.of(),
            true,
            "fd00:96::a");

    private Sites() {}

    static Site ipv4(boolean masquerades, String... nodePortNetworks) {
        return new Site(
                Family.IPV4,
                "here",
                "192.0.2.10",
                "east",
                List.of("10.244.0.0/16"),
                List.of("10.96.0.0/16"),
                List.of(nodePortNetworks),
                masquerades,
                "10.96.0.10");
    }
}
