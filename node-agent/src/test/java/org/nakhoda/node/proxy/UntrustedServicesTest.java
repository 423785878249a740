package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.node.budget.SmallHeap;
import org.nakhoda.node.firewall.HostileText;
import org.nakhoda.node.firewall.NftCommand;
import org.nakhoda.node.firewall.SavedNftTable;
import org.nakhoda.node.firewall.TestNamespace;

/** Whatever Services, EndpointSlices and pods say, the kernel accepts the table, and it stays within its bounds. */
class UntrustedServicesTest {
    @ParameterizedTest
    @EnumSource(Family.class)
    void nft_accepts_the_rules_of_any_objects_and_no_text_reaches_the_script(Family family) throws IOException {
        Random random = new Random(20261226);
        HostileText text = new HostileText(random);
        ProxyNodeConfig site = family == Family.IPV4 ? ProxyNodeFixtures.IPV4 : ProxyNodeFixtures.IPV6;
        ServicePortTable table = new ServicePortTable(family, "here", node -> false, ProxyNodeFixtures.RESERVED);
        ProxyRuleset ruleset = new ProxyRuleset(family);
        ruleset.change(Map.of("node", ProxyBaseRules.of(site)));
        try (TestNamespace namespace = new TestNamespace()) {
            namespace.nft().load(ruleset.anew());
            for (int round = 0; round < 15; round++) {
                Map<String, NftRulesOfOwner> changes = new HashMap<>();
                for (int i = 0; i < 20; i++) {
                    Service service = randomService("s" + i, text, random);
                    changes.put(
                            "service " + i,
                            ServiceRules.of(
                                    table.read(service, text.some(3, () -> randomSlice(family, text)), Long.MAX_VALUE)
                                            .ports(),
                                    site));
                    changes.put(
                            "pod " + i,
                            HostPorts.rules(
                                    "shop/p" + i, HostPorts.read(randomPod(text), family, problem -> {}), site));
                }
                String script = ruleset.change(changes) + ruleset.restamp();

                assertThat(script).as("round %d", round).contains("dnat").doesNotContain(HostileText.MARKER);
                namespace.nft().load(script);
            }
        }
    }

    private static Service randomService(String name, HostileText text, Random random) {
        Service service = service("shop", name, 0);
        service.getSpec().setClusterIP(text.address());
        service.getSpec().setClusterIPs(text.some(2, text::address));
        service.getSpec().setExternalIPs(text.some(3, text::address));
        service.getSpec().setLoadBalancerSourceRanges(text.some(2, text::prefix));
        service.getSpec().setExternalTrafficPolicy(text.oneOf(List.of("Local", "Cluster")));
        service.getSpec().setInternalTrafficPolicy(text.oneOf(List.of("Local", "Cluster")));
        service.getSpec().setPorts(text.some(4, () -> new ServicePortBuilder()
                .withName(text.spoil(text.oneOf(List.of("a", "b"))))
                .withProtocol(text.protocol())
                .withPort(text.port())
                .withNodePort(text.port())
                .build()));
        ServiceBuilder builder = new ServiceBuilder(service)
                .editMetadata()
                .addToAnnotations(
                        "service.beta.kubernetes.io/load-balancer-source-ranges",
                        String.join(",", text.some(3, text::prefix)))
                .endMetadata()
                .withNewStatus()
                .withNewLoadBalancer()
                .withIngress(text.some(3, () -> new LoadBalancerIngressBuilder()
                        .withIp(text.address())
                        .build()))
                .endLoadBalancer()
                .endStatus();
        if (random.nextInt(4) == 0) {
            builder.editSpec()
                    .withSessionAffinity("ClientIP")
                    .withNewSessionAffinityConfig()
                    .withNewClientIP(text.port())
                    .endSessionAffinityConfig()
                    .endSpec();
        }
        return builder.build();
    }

    private static EndpointSlice randomSlice(Family family, HostileText text) {
        return new EndpointSliceBuilder()
                .withAddressType(family.text())
                .withPorts(text.some(
                        4, () -> new EndpointPort(null, text.oneOf(List.of("a", "b")), text.port(), text.protocol())))
                .withEndpoints(text.some(8, () -> new EndpointBuilder()
                        .withAddresses(text.some(2, text::address))
                        .withNodeName(text.oneOf(List.of("here", "there")))
                        .build()))
                .build();
    }

    private static Pod randomPod(HostileText text) {
        return pod(text.address(), text.some(4, () -> new ContainerPortBuilder()
                .withHostIP(text.address())
                .withHostPort(text.port())
                .withContainerPort(text.port())
                .withProtocol(text.protocol())
                .build()));
    }

    static Pod pod(String address, List<ContainerPort> ports) {
        return new PodBuilder()
                .withNewSpec()
                .addNewContainer()
                .withPorts(ports)
                .endContainer()
                .endSpec()
                .withNewStatus()
                .addNewPodIP(address)
                .endStatus()
                .build();
    }

    @Test
    void a_host_ip_that_is_not_an_address_costs_only_its_own_port() {
        List<String> problems = new ArrayList<>();
        Pod pod = pod(
                "10.244.0.2",
                List.of(
                        new ContainerPort(80, "192.0.2.10 }", 18080, null, null),
                        new ContainerPort(80, null, 18081, null, null)));

        assertThat(HostPorts.read(pod, Family.IPV4, problems::add))
                .extracting(HostPorts.HostPort::hostPort)
                .containsExactly(18081);
        assertThat(problems).containsExactly("Host port 18080 is not opened: its hostIP is not an IP address.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"flush ruleset", "flush table ip nakhoda"})
    void rules_that_a_firewall_reload_removed_are_restored(String reload) throws IOException {
        try (TestNamespace namespace = new TestNamespace()) {
            IpFamilyProxier rules = rules(namespace.nft());
            set(rules, service("shop", "web", 1), slices(1, 2));
            rules.apply();
            String before = namespace.nft().run("--handle", "list", "ruleset");
            rules.verify();
            rules.apply();
            assertThat(namespace.nft().run("--handle", "list", "ruleset"))
                    .as("not rewritten")
                    .isEqualTo(before);

            namespace.nft().load(reload + "\n");
            rules.verify();
            rules.apply();

            assertThat(namespace.nft().run("list", "ruleset")).contains("jump dispatch", "10.244.0.1:8000");
        }
    }

    @Test
    void the_saved_table_has_all_rules_and_gives_a_contested_address_to_the_same_service(@TempDir Path directory)
            throws IOException {
        try (TestNamespace namespace = new TestNamespace()) {
            NftCommand nft = namespace.nft();
            IpFamilyProxier rules = rules(nft);
            for (String name : List.of("first", "second")) {
                Service service = service("shop", name, 1);
                service.getSpec().setExternalIPs(List.of("192.0.2.80"));
                set(rules, service, slices(1, 2));
            }
            rules.apply();
            rules.saveTo(new SavedNftTable(nft, "ip nakhoda", directory));
            String[] before = nft.run("list", "ruleset").replace(",", "").split("\\s+", -1);

            nft.load("flush ruleset\n");
            new SavedNftTable(nft, "ip nakhoda", directory).restore();

            assertThat(nft.run("list", "ruleset").replace(",", "").split("\\s+", -1))
                    .containsExactlyInAnyOrder(before);
        }
    }

    @Test
    void a_service_beyond_its_namespaces_share_costs_only_itself() {
        IpFamilyProxier rules = rules(NftCommand.HOST);

        assertThat(set(rules, service("greedy", "huge", 5_000), slices(5_000, 1_000))
                        .problems())
                .singleElement()
                .asString()
                .contains("exceed");
        assertThat(set(rules, service("greedy", "web", 1), slices(1, 2)).ports())
                .hasSize(1);
    }

    @Test
    void the_number_of_maps_and_affinity_sets_is_bounded_because_loading_them_takes_quadratic_time() {
        IpFamilyProxier rules = rules(NftCommand.HOST);
        List<ServicePort> small =
                set(rules, service("shop", "web", 1), slices(1, 16)).ports();

        Service sticky = service("greedy", "sticky", 4);
        sticky.getSpec().setSessionAffinity("ClientIP");

        assertThat(set(rules, sticky, slices(4, 1_000)).tooLarge()).isTrue();
        assertThat(ServiceRules.of(small, ProxyNodeFixtures.IPV4).chains().toString())
                .doesNotContain("map");
        assertThat(set(rules, service("greedy", "wide", 5_000), slices(5_000, 17))
                        .tooLarge())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 17})
    void affinity_sets_are_bounded_without_declaring_a_size_that_the_kernel_would_allocate(int endpoints)
            throws IOException {
        Service sticky = service("shop", "sticky", 1);
        sticky.getSpec().setSessionAffinity("ClientIP");
        try (TestNamespace namespace = new TestNamespace()) {
            IpFamilyProxier rules = rules(namespace.nft());
            List<ServicePort> ports = set(rules, sticky, slices(1, endpoints)).ports();
            set(rules, service("shop", "web", 1), slices(1, endpoints));
            rules.apply();

            assertThat(ServiceRules.of(ports, ProxyNodeFixtures.IPV4)
                            .containers()
                            .values())
                    .hasSize(endpoints)
                    .noneMatch(set -> set.declaration().contains("size"));
            assertThat(namespace.nft().run("list", "ruleset")).contains("size 65535");
        }
    }

    @Test
    @Tag("long")
    void ten_times_a_large_cluster_fits_into_the_default_heap() throws IOException {
        try (TestNamespace namespace = new TestNamespace()) {
            SmallHeap.run(namespace.enter(), Large.class);
        }
    }

    /** A Service of 50,000 endpoints and 5 ports, 3,000 small ones, and tenants who take all that is left. */
    static final class Large {
        public static void main(String[] arguments) throws IOException {
            IpFamilyProxier rules = rules(NftCommand.HOST);
            assertThat(set(rules, service("large", "web", 5), slices(5, 50_000)).problems())
                    .isEmpty();
            for (int i = 0; i < 3_000; i++) {
                assertThat(set(rules, service("team" + i % 100, "web" + i, 1), slices(1, 10))
                                .problems())
                        .isEmpty();
            }
            for (int i = 0; i < 20; i++) {
                set(rules, service("greedy" + i % 4, "web" + i, 100), slices(100, 1_000));
            }
            assertThat(set(rules, service("small", "web", 1), slices(1, 2)).problems())
                    .isEmpty();
            rules.apply();
        }
    }

    private static IpFamilyProxier rules(NftCommand nft) {
        IpFamilyProxier rules = new IpFamilyProxier(Family.IPV4, node -> false, IpFamilyProxier.BUDGET_BYTES, nft);
        rules.at(ProxyNodeFixtures.IPV4);
        return rules;
    }

    private static ServicePortTable.Parsed set(IpFamilyProxier rules, Service service, List<EndpointSlice> slices) {
        return rules.set(ObjectName.of(service), Optional.of(service), slices, ProxyNodeFixtures.RESERVED);
    }

    static Service service(String namespace, String name, int ports) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withClusterIP(IpRange.parse("10.96.0.0/16")
                        .address(100 + Math.floorMod((namespace + name).hashCode(), 60_000)))
                .withPorts(IntStream.range(0, ports)
                        .mapToObj(i -> new ServicePortBuilder()
                                .withName("p" + i)
                                .withPort(8000 + i)
                                .build())
                        .toList())
                .endSpec()
                .build();
    }

    private static List<EndpointSlice> slices(int ports, int endpoints) {
        IpRange pods = IpRange.parse("10.244.0.0/16");
        EndpointSlice slice = new EndpointSlice();
        slice.setAddressType("IPv4");
        slice.setPorts(IntStream.range(0, ports)
                .mapToObj(i -> new EndpointPort(null, "p" + i, 8000 + i, "TCP"))
                .toList());
        slice.setEndpoints(IntStream.range(0, endpoints)
                .mapToObj(i -> new EndpointBuilder()
                        .withAddresses(pods.address(1L + i))
                        .build())
                .toList());
        return List.of(slice);
    }
}
