package org.nakhoda.config.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.net.IpRange;

class SettingsTest {
    private static Settings settings(Map<String, String> more) {
        Map<String, String> values =
                new HashMap<>(Map.of("data-dir", "/tmp/x", "node-name", "n", "node-address", "10.0.0.1"));
        values.putAll(more);
        return Settings.of(values);
    }

    @Test
    void node_ports_are_bound_to_networks_or_to_the_nodes_own_address() {
        Function<String, Settings> with = value -> Settings.of(
                Map.of("data-dir", "/d", "node-name", "n", "node-address", "192.0.2.5", "node-port-addresses", value));

        assertThat(with.apply("").nodePortAddresses()).isEmpty();
        assertThat(with.apply("primary").nodePortAddresses()).hasToString("[192.0.2.5/32]");
        assertThat(with.apply("10.0.0.0/8, fd00::/64").nodePortAddresses()).hasToString("[10.0.0.0/8, fd00::/64]");
        assertThatThrownBy(() -> with.apply("eth0")).hasMessageContaining("node-port-addresses: \"eth0\"");
    }

    @Test
    void podsHaveIpv4AddressesOnlyUnlessSomebodyAsksForMore() {
        Settings settings = settings(Map.of());

        assertThat(settings.clusterCidrs()).containsExactly(IpRange.parse("10.244.0.0/16"));
        assertThat(settings.nodeAddresses()).containsExactly("10.0.0.1");
    }

    @Test
    void anIpv6NetworkAndAddressStandAfterAComma() {
        Settings settings = settings(Map.of(
                "cluster-cidr", "10.1.0.0/16, fd00:10:244::/56",
                "node-cidr-mask-ipv6", "72",
                "node-address", "10.0.0.1,fd00::1"));

        assertThat(settings.clusterCidrs())
                .containsExactly(IpRange.parse("10.1.0.0/16"), IpRange.parse("fd00:10:244::/56"));
        assertThat(settings.clusterCidr()).hasToString("10.1.0.0/16");
        assertThat(settings.nodeCidrMaskIpv6()).isEqualTo(72);
        assertThat(settings.nodeAddresses()).containsExactly("10.0.0.1", "fd00::1");
        assertThat(settings.nodeAddress()).isEqualTo("10.0.0.1");
    }

    @Test
    void aNodesHardwareAndShutdownAreRead() {
        NodeSettings node = settings(Map.of(
                        "cpu-manager",
                        "static",
                        "reserved-cpus",
                        "0, 2-4",
                        "topology-manager",
                        "single-numa-node",
                        "shutdown-grace",
                        "30s"))
                .node();

        assertThat(node.hardware().reservedCpus()).containsExactly(0, 2, 3, 4);
        assertThat(node.hardware().topologyManager())
                .isEqualTo(CpuMemoryTopologySettings.TopologyPolicy.SINGLE_NUMA_NODE);
        assertThat(node.shutdownGrace()).hasSeconds(30);
        assertThat(node.shutdownGraceCritical()).isZero();
    }

    @Test
    void onlyTheMachinesOwnClusterHasTheKubeletsFolder() {
        assertThat(settings(Map.of("data-dir", "/var/lib/nakhoda")).node().kubeletDir())
                .hasToString("/var/lib/kubelet");
        assertThat(settings(Map.of("data-dir", "/srv/a")).node().kubeletDir()).hasToString("/srv/a/node/kubelet");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster-cidr | fd00::/56 | \"fd00::/56\" is not an IPv4 network",
                "cluster-cidr | 10.1.0.0/16,10.2.0.0/16 | at most one IPv6 network after it",
                "cluster-cidr | 10.1.0.0/16,fd00::/56,fd01::/56 | at most one IPv6 network after it",
                "cluster-cidr | 10.1.0.0/16,fd00::1/56 | fd00::/56 is the network",
                "cluster-cidr | 10.1.0.0/25 | node-cidr-mask: 24 is shorter",
                "cluster-cidr | 10.1.0.0/16,fd00::/72 | node-cidr-mask-ipv6: 64 is shorter",
                "cluster-cidr | 10.1.0.0/16,fd00::/40 | node-cidr-mask-ipv6: 64 is more than 16 bits longer",
                "service-cidr | 10.96.0.0/16,fd00:0:0:7::/112 | overlaps cluster-cidr fd00::/56",
                "audit-policy-file | policy.yaml | set audit-log-path or audit-webhook-config-file",
                "audit-log-path | - | audit-policy-file: is required",
                "audit-log-mode | strict | audit-log-mode: \"strict\" must be one of",
                "audit-webhook-batch-max-wait | 30 | \"30\" is not a duration",
                "audit-webhook-initial-backoff | -1s | \"-1s\" is not a duration",
                "eviction-hard | memory.free<1Gi | eviction-hard: \"memory.free<1Gi\" is not SIGNAL<AMOUNT",
                "eviction-hard | nodefs.available<150% | eviction-hard: \"nodefs.available<150%\" is not",
                "eviction-soft | memory.available<1Gi | eviction-soft-grace-period: has no entry for"
                        + " memory.available",
                "eviction-soft | memory.available=1Gi | eviction-soft: \"memory.available=1Gi\" is not SIGNAL<AMOUNT",
                "eviction-soft-grace-period | memory.available=90 | \"memory.available=90\" is not SIGNAL=DURATION",
                "eviction-soft-grace-period | memory=1m | \"memory=1m\" is not SIGNAL=DURATION",
                "eviction-max-pod-grace-period | -1 | eviction-max-pod-grace-period: ",
                "reserved | memory=much | reserved: \"memory=much\" must be one of",
                "max-pods | 0 | max-pods: ",
                "max-restart-backoff | 301s | max-restart-backoff: 301s must be from 1s to 5m",
                "max-restart-backoff | 500ms | max-restart-backoff: 500ms must be from 1s to 5m",
                "image-gc-high | 70 | image-gc-low: 80 is above image-gc-high",
                "manifest-url | /etc/pods | manifest-url: \"/etc/pods\" is not an http",
                "cpu-manager | static | set reserved-cpus, such as 0, or reserved",
                "cpu-manager | dynamic | cpu-manager: \"dynamic\" must be one of none, static",
                "cpu-manager-options | full-pcpus-only | requires cpu-manager=static",
                "reserved-cpus | 0,3-2 | reserved-cpus: \"3-2\" is not a CPU number",
                "shutdown-grace | 5m | exceeds the maximum of 4m",
                "shutdown-grace-critical | 10s | shutdown-grace-critical: 10s exceeds shutdown-grace",
                "allowed-unsafe-sysctls | net.*,vm.swappiness | \"vm.swappiness\" is not namespaced",
                "registry-mirrors | https://mirror.example.com | is not REGISTRY=URL",
                "registry-mirrors | ../a=https://mirror.example.com | is not REGISTRY=URL",
                "registry-proxy | proxy:3128 | registry-proxy: is not an http or https URL",
                "image-credential-provider-config | providers.yaml | set both or neither",
                "image-verification-allowlist | example.com/* | requires"
                        + " image-verification=NeverVerifyAllowlistedImages",
                "history-age | 7 | history-age: \"7\" is not a duration",
                "history-size | lots | history-size: \"lots\" is not a size",
                "history-size | 2 | history-size: \"2\" is not a size of 1Mi or more",
                "oidc-issuer-url | https://login.example.com | oidc-client-id: is missing",
                "oidc-client-id | console | oidc-issuer-url: is missing",
                "oidc-required-claim | hd | \"hd\" is not NAME=VALUE",
                "oidc-signing-algs | RS256,HS256 | oidc-signing-algs: \"RS256,HS256\" must be one or more of",
                "oidc-auth-parameters | prompt | oidc-auth-parameters: \"prompt\" is not NAME=VALUE",
                "oidc-auth-parameters | state=1 | state is set by the console",
                "oidc-scopes | email | must include openid",
                "node-address | 10.0.0.1,10.0.0.2 | node-address: must be an IPv4 address",
                "node-address | fd00::1,10.0.0.1 | node-address: must be an IPv4 address"
            })
    void whatDoesNotFitTogetherIsNamed(String setting, String value, String fault) {
        Map<String, String> given = new HashMap<>(Map.of("cluster-cidr", "10.1.0.0/16,fd00::/56"));
        given.put(setting, value);

        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> settings(given))
                .satisfies(
                        e -> assertThat(e.faults()).singleElement().asString().contains(fault));
    }
}
