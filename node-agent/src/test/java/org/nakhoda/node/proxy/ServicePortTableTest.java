package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.Protocol;

class ServicePortTableTest {
    private static List<ServicePort> read(Service service, List<EndpointSlice> slices) {
        return read(Family.IPV4, service, slices);
    }

    private static List<ServicePort> read(Family family, Service service, List<EndpointSlice> slices) {
        return new ServicePortTable(family, "here", node -> false, ProxyNodeFixtures.RESERVED)
                .read(service, slices, Long.MAX_VALUE)
                .ports();
    }

    @Test
    void the_slice_that_leads_other_proxies_to_the_nodes_dns_server_is_ignored() {
        EndpointSlice slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("kube-system")
                .addToLabels("kubernetes.io/service-name", "kube-dns")
                .addToLabels("endpointslice.kubernetes.io/managed-by", "dns.nakhoda.org")
                .endMetadata()
                .build();

        assertThat(ServicePortTable.serviceOf(slice)).isEmpty();
    }

    @Test
    void endpoints_of_all_slices_serve_in_a_stable_order() {
        List<ServicePort> ports = read(service(), List.of(slice("b", "10.244.0.9"), slice("a", "10.244.0.2")));

        assertThat(ports).singleElement().satisfies(port -> {
            assertThat(port.id()).isEqualTo("shop/web:http");
            assertThat(port.endpoints())
                    .extracting(Endpoint::address)
                    .containsExactly(IpAddress.parse("10.244.0.2"), IpAddress.parse("10.244.0.9"));
            assertThat(port.outside().nodePort()).isEqualTo(30080);
        });
    }

    @Test
    void an_address_that_a_new_pod_has_taken_over_is_the_new_pods() {
        EndpointSlice leaving = new EndpointSliceBuilder(slice("a", "10.244.0.2"))
                .editFirstEndpoint()
                .withNewConditions()
                .withReady(false)
                .withServing(true)
                .withTerminating(true)
                .endConditions()
                .endEndpoint()
                .build();
        EndpointSlice fresh = slice("b", "10.244.0.2");

        for (List<EndpointSlice> order : List.of(List.of(leaving, fresh), List.of(fresh, leaving))) {
            assertThat(read(service(), order).get(0).endpoints())
                    .singleElement()
                    .matches(Endpoint::ready);
        }
    }

    @Test
    void services_without_an_address_of_their_own_and_those_of_other_proxies_have_no_rules() {
        Service headless = new ServiceBuilder(service())
                .editSpec()
                .withClusterIP("None")
                .endSpec()
                .build();
        Service external = new ServiceBuilder(service())
                .editSpec()
                .withType("ExternalName")
                .withExternalName("example.com")
                .endSpec()
                .build();
        Service others = new ServiceBuilder(service())
                .editMetadata()
                .addToLabels("service.kubernetes.io/service-proxy-name", "mesh")
                .endMetadata()
                .build();

        assertThat(List.of(headless, external, others))
                .allSatisfy(service -> assertThat(read(service, List.of())).isEmpty());
    }

    @Test
    void each_family_has_its_own_addresses() {
        Service both = new ServiceBuilder(service())
                .editSpec()
                .withClusterIPs("10.96.0.50", "fd00:96::50")
                .withExternalIPs("192.0.2.1", "2001:db8::1")
                .endSpec()
                .build();
        EndpointSlice six = new EndpointSliceBuilder(slice("six", "fd00:244::2"))
                .withAddressType("IPv6")
                .build();
        List<EndpointSlice> slices = List.of(six, slice("four", "10.244.0.2"));

        ServicePort four = read(both, slices).get(0);
        ServicePort other = read(Family.IPV6, both, slices).get(0);

        assertThat(four.clusterAddress()).isEqualTo(IpAddress.parse("10.96.0.50"));
        assertThat(four.outside().addresses()).containsExactly(IpAddress.parse("192.0.2.1"));
        assertThat(four.endpoints()).extracting(Endpoint::address).containsExactly(IpAddress.parse("10.244.0.2"));
        assertThat(other.clusterAddress()).isEqualTo(IpAddress.parse("fd00:96::50"));
        assertThat(other.outside().addresses()).containsExactly(IpAddress.parse("2001:db8::1"));
        assertThat(other.endpoints()).extracting(Endpoint::address).containsExactly(IpAddress.parse("fd00:244::2"));
    }

    @Test
    void balancers_that_are_proxies_are_not_cut_short_and_a_range_of_everybody_is_none() {
        Service balanced = new ServiceBuilder(service())
                .editSpec()
                .withType("LoadBalancer")
                .withLoadBalancerSourceRanges(" 192.0.2.0/24 ", "2001:db8::/32")
                .endSpec()
                .withNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp("198.51.100.1")
                .endIngress()
                .addNewIngress()
                .withIp("198.51.100.2")
                .withIpMode("VIP")
                .endIngress()
                .addNewIngress()
                .withIp("198.51.100.3")
                .withIpMode("Proxy")
                .endIngress()
                .addNewIngress()
                .withHostname("balancer.example.com")
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build();
        Service open = new ServiceBuilder(balanced)
                .editSpec()
                .addToLoadBalancerSourceRanges("0.0.0.0/0")
                .endSpec()
                .build();

        ServicePort.ExternalAccess outside = read(balanced, List.of()).get(0).outside();

        assertThat(outside.balancers())
                .containsExactly(IpAddress.parse("198.51.100.1"), IpAddress.parse("198.51.100.2"));
        assertThat(outside.sources()).contains(List.of(IpPrefix.parse("192.0.2.0/24")));
        assertThat(read(open, List.of()).get(0).outside().sources()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            field          | annotation                       | admitted
                           | ' 192.0.2.0/24 , 203.0.113.9/24' | [192.0.2.0/24, 203.0.113.0/24]
            192.0.2.0/24   | 203.0.113.0/24                   | [192.0.2.0/24]
                           | 192.0.2.0/24,everybody           | [192.0.2.0/24]
                           | 192.0.2.1                        | []
            2001:db8::/32  |                                  | []
            ::/0           |                                  | []
            """, useHeadersInDisplayName = true)
    void source_ranges_come_from_the_field_or_the_annotation_and_fail_closed(
            String field, String annotation, String admitted) {
        Service service = balanced("198.51.100.1", 80);
        service.getSpec().setLoadBalancerSourceRanges(Stream.ofNullable(field).toList());
        service.getMetadata()
                .setAnnotations(
                        Collections.singletonMap("service.beta.kubernetes.io/load-balancer-source-ranges", annotation));

        assertThat(read(service, List.of()).get(0).outside().sources()).get().hasToString(admitted);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            192.0.2.10,    80,    true
            192.0.2.10,    22,    false
            192.0.2.10,    6443,  false
            192.0.2.10,    10250, false
            192.0.2.10,    10256, false
            192.0.2.10,    32687, false
            192.0.2.10,    32688, true
            192.0.2.10,    18473, false
            192.0.2.11,    80,    false
            192.0.2.12,    6443,  false
            10.96.0.1,     443,   false
            10.244.0.2,    80,    false
            127.0.0.1,     80,    false
            198.51.100.1,  18473, true
            198.51.100.1,  22,    true
            """)
    void a_balancer_gets_no_rules_for_what_is_reserved_whatever_its_status_says(
            String address, int port, boolean served) {
        Node other = new NodeBuilder()
                .withNewMetadata()
                .withName("there")
                .endMetadata()
                .withNewStatus()
                .addNewAddress("192.0.2.11", "InternalIP")
                .endStatus()
                .build();
        Pod holder = UntrustedServicesTest.pod("10.244.0.2", List.of(new ContainerPort(80, null, 18473, null, null)));
        ReservedAddresses reserved = ReservedAddresses.of(
                ProxyNodeFixtures.SETTINGS,
                List.of(other),
                List.of(holder),
                List.of(slice("masters", "192.0.2.12")),
                List.of(),
                Set.of(new ReservedAddresses.Port(Protocol.TCP, 32687)));

        ServicePort read = new ServicePortTable(Family.IPV4, "here", node -> false, reserved)
                .read(balanced(address, port), List.of(), Long.MAX_VALUE)
                .ports()
                .get(0);

        assertThat(read.outside().balancers()).hasSize(served ? 1 : 0);
    }

    @Test
    void a_balancer_may_use_the_number_of_its_own_node_port() {
        Service service = balanced("192.0.2.10", 32687);
        service.getSpec().getPorts().get(0).setNodePort(32687);
        ReservedAddresses reserved = ReservedAddresses.of(
                ProxyNodeFixtures.SETTINGS,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                ReservedAddresses.nodePorts(service));

        assertThat(new ServicePortTable(Family.IPV4, "here", node -> false, reserved)
                        .read(service, List.of(), Long.MAX_VALUE)
                        .problems())
                .isEmpty();
    }

    @Test
    void an_external_ip_cannot_take_a_cluster_ip() {
        Service service = service();
        service.getSpec().setExternalIPs(List.of("10.96.0.1", "10.96.0.10", "192.0.2.10"));

        assertThat(read(service, List.of()).get(0).outside().addresses())
                .containsExactly(IpAddress.parse("192.0.2.10"));
    }

    private static Service balanced(String address, int port) {
        return new ServiceBuilder(service())
                .editSpec()
                .withType("LoadBalancer")
                .editFirstPort()
                .withPort(port)
                .endPort()
                .endSpec()
                .withNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(address)
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build();
    }

    @Test
    void session_affinity_lasts_three_hours_unless_the_service_says_otherwise() {
        Service sticky = new ServiceBuilder(service())
                .editSpec()
                .withSessionAffinity("ClientIP")
                .endSpec()
                .build();

        assertThat(read(sticky, List.of()).get(0).affinity()).contains(Duration.ofHours(3));
    }

    private static Service service() {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withType("NodePort")
                .withClusterIP("10.96.0.50")
                .addNewPort()
                .withName("http")
                .withProtocol("TCP")
                .withPort(80)
                .withNodePort(30080)
                .withNewTargetPort(8080)
                .endPort()
                .endSpec()
                .build();
    }

    private static EndpointSlice slice(String name, String... addresses) {
        EndpointSliceBuilder builder = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web-" + name)
                .addToLabels("kubernetes.io/service-name", "web")
                .endMetadata()
                .withAddressType("IPv4")
                .addNewPort()
                .withName("http")
                .withProtocol("TCP")
                .withPort(8080)
                .endPort();
        for (String address : addresses) {
            builder.addNewEndpoint().withAddresses(address).withNodeName("here").endEndpoint();
        }
        return builder.build();
    }
}
