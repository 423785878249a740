package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDRBuilder;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange;

class ServiceNetworksTest {
    private static final IpAddress MASTER = IpAddress.parse("192.0.2.1");

    private static List<String> added(String... cidrs) {
        List<ServiceCIDR> objects = Stream.of(cidrs)
                .map(cidr -> new ServiceCIDRBuilder()
                        .withNewSpec()
                        .withCidrs(cidr)
                        .endSpec()
                        .build())
                .toList();
        return ServiceNetworks.of(ProxyNodeFixtures.SETTINGS, objects, Set.of(MASTER)).stream()
                .filter(range -> !ProxyNodeFixtures.SETTINGS.serviceCidrs().contains(range))
                .map(IpRange::toString)
                .toList();
    }

    @Test
    void ranges_are_added_without_those_that_others_contain() {
        assertThat(added(
                        "172.30.1.0/24",
                        "172.30.0.0/16",
                        "172.30.0.0/16",
                        "fd00:1::/112",
                        ProxyNodeFixtures.SETTINGS.serviceCidrs().get(0).toString()))
                .containsExactlyInAnyOrder("172.30.0.0/16", "fd00:1::/112");
    }

    @Test
    void a_range_that_would_cut_off_the_masters_or_the_pods_is_ignored() {
        assertThat(added(
                        "192.0.2.0/24",
                        ProxyNodeFixtures.SETTINGS.clusterCidrs().get(0).toString()))
                .isEmpty();
    }
}
