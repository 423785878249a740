package org.nakhoda.dist.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.config.resolver.HostAddress;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.doctor.NetworkOverlapCheck.Link;

class NetworkOverlapCheckTest {
    private static final Settings SETTINGS =
            Settings.of(Map.of("data-dir", "/var/lib/nakhoda", "node-name", "one", "node-address", "10.244.7.5"));

    @Test
    void aMachineAmongThePodsIsToldWhichSettingMovesThem() {
        assertThat(NetworkOverlapCheck.faults(SETTINGS, List.of(new Link("eth0", "10.244.7.5", true))))
                .singleElement()
                .asString()
                .contains("cluster-cidr 10.244.0.0/16", "10.244.7.5 (eth0)", "--cluster-cidr");
        assertThat(NetworkOverlapCheck.faults(SETTINGS, List.of(new Link("eth0", "10.96.3.4", true))))
                .singleElement()
                .asString()
                .contains("--service-cidr");
    }

    @Test
    void bothFamiliesOfBothNetworksAreLookedAt() {
        Settings dual = Settings.of(Map.of(
                "data-dir", "/var/lib/nakhoda",
                "node-name", "one",
                "node-address", "10.0.0.5",
                "cluster-cidr", "10.244.0.0/16,fd00:10:244::/56",
                "service-cidr", "10.96.0.0/16,fd00:10:96::/112"));
        for (String inside : List.of("10.244.7.5", "fd00:10:244::7", "10.96.3.4", "fd00:10:96::9")) {
            assertThat(NetworkOverlapCheck.faults(dual, List.of(new Link("eth0", inside, true))))
                    .as(inside)
                    .singleElement()
                    .asString()
                    .contains(inside + " (eth0)");
        }
    }

    @Test
    void virtualInterfacesCountWhileTheNetworksCanStillBeChosen() {
        List<HostAddress> addresses =
                List.of(new HostAddress("bond7.20", "10.244.0.5", 23), new HostAddress("nakhoda0", "10.96.0.10", 32));

        assertThat(NetworkOverlapCheck.faults(SETTINGS, NetworkOverlapCheck.here(SETTINGS, addresses, true)))
                .singleElement()
                .asString()
                .contains("10.244.0.5 (bond7.20)");
        assertThat(NetworkOverlapCheck.faults(SETTINGS, NetworkOverlapCheck.here(SETTINGS, addresses, false)))
                .isEmpty();
    }

    @Test
    void aNameServerInTheClustersNetworksIsNamedUnlessItIsClusterDns() {
        List<String> file = List.of(
                "nameserver 10.96.0.10",
                "nameserver 10.244.0.2",
                "nameserver fe80::1%3",
                "nameserver ::1",
                "nameserver");

        assertThat(NetworkOverlapCheck.nameServerFaults(SETTINGS, file))
                .singleElement()
                .asString()
                .contains("name server 10.244.0.2", "--cluster-cidr");
    }

    @Test
    void aNodeNeedsAnAddressThatPodsCanReach() {
        Settings offline = Settings.of(Map.of("data-dir", "/d", "node-name", "one", "node-address", "127.0.0.1"));

        assertThat(NetworkOverlapCheck.loopbackFault(offline)).get().asString().contains("--node-address");
        assertThat(NetworkOverlapCheck.loopbackFault(SETTINGS)).isEmpty();
    }

    @Test
    void whatContainersHaveOnTheHostIsWhereItBelongs() {
        assertThat(NetworkOverlapCheck.faults(
                        SETTINGS, List.of(new Link("cni0", "10.244.0.1", false), new Link("eth0", "10.0.0.5", true))))
                .isEmpty();
    }
}
