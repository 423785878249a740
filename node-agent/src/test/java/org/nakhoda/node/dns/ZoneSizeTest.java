package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.node.budget.SmallHeap;
import org.nakhoda.node.dns.ZoneSource.Urgency;
import org.nakhoda.node.event.ObjectWarnings;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** Large Services cost bounded memory and time. */
class ZoneSizeTest {
    private static final IpRange PODS = IpRange.parse("10.244.0.0/16");

    @Test
    void a_service_beyond_its_namespaces_share_costs_only_its_own_records() {
        Service huge = headless("greedy", "huge");
        ZoneBuilder content = FixedZoneSource.content(
                List.of(huge, headless("greedy", "small"), headless("other", "small")),
                List.of(
                        slice("greedy", "huge", 1, 3_000),
                        slice("greedy", "small", 1, 2),
                        slice("other", "small", 1, 2)),
                1 << 20);
        Zone zone = new Zone(DnsNames.absolute("cluster.local"), 1, List.of(), content.entries());

        assertThat(content.warnings())
                .extracting(ObjectWarnings.Warning::object)
                .containsExactly(huge);
        assertThat(records(zone, "small.greedy", Type.A)).hasSize(2);
        assertThat(records(zone, "small.other", Type.A)).hasSize(2);
    }

    @Test
    void the_work_for_a_query_does_not_grow_with_endpoints_times_ports() {
        ZoneBuilder content = FixedZoneSource.content(
                List.of(headless("shop", "db")), List.of(slice("shop", "db", 1_000, 1_000)), ZoneBuilder.BUDGET_BYTES);

        assertThat(records(
                        new Zone(DnsNames.absolute("cluster.local"), 1, List.of(), content.entries()),
                        "db.shop",
                        Type.SRV))
                .hasSize(4096);
    }

    private static List<Record> records(Zone zone, String service, int type) {
        return new ClusterZoneResolver(zone)
                .answer(DnsNames.absolute(service + ".svc.cluster.local"), type)
                .orElseThrow()
                .answer();
    }

    @Test
    void a_build_decodes_only_what_has_changed() {
        ZoneSource source = new ZoneSource("cluster.local");
        List<String> decoded = new ArrayList<>();
        for (String name : List.of("db", "web")) {
            Service service = headless("shop", name);
            source.setService(ObjectName.of(service), Optional.of(service), noting(service, name, decoded));
            EndpointSlice slice = slice("shop", name, 1, 2);
            source.setSlice(new ObjectName("shop", name), Optional.of(slice), noting(slice, name + "-1", decoded));
        }
        long bytes = source.content().bytes();
        decoded.clear();
        assertThat(source.content().bytes()).isEqualTo(bytes);

        EndpointSlice grown = slice("shop", "db", 1, 3);
        source.setSlice(new ObjectName("shop", "db"), Optional.of(grown), noting(grown, "db-2", decoded));
        Zone zone = DnsServerTestBase.zoneOf(source);

        assertThat(decoded).containsExactly("db-2");
        assertThat(records(zone, "db.shop", Type.A)).hasSize(3);
        assertThat(records(zone, "web.shop", Type.A)).hasSize(2);
    }

    private static <T> Supplier<Optional<T>> noting(T object, String name, List<String> decoded) {
        return () -> {
            decoded.add(name);
            return Optional.of(object);
        };
    }

    @Test
    void records_that_were_read_before_still_count_against_the_budget_and_return_when_they_fit() {
        ZoneSource source = FixedZoneSource.of(
                "cluster.local", List.of(headless("shop", "db")), List.of(slice("shop", "db", 1, 3_000)));
        long whole = source.content().bytes();

        assertThat(source.content(1 << 20).warnings()).hasSize(1);
        assertThat(source.content(1 << 20).warnings()).hasSize(1);
        assertThat(source.content().bytes()).isEqualTo(whole);
    }

    @Test
    void only_endpoints_behind_a_cluster_ip_wait_for_the_long_pause() {
        Service web = headless("shop", "web");
        web.getSpec().setClusterIP("10.96.0.5");
        ZoneSource source = FixedZoneSource.of("cluster.local", List.of(headless("shop", "db"), web), List.of());
        List<Urgency> changes = new ArrayList<>();
        source.onChange(changes::add);

        source.setSlice(new ObjectName("shop", "web"), Optional.of(slice("shop", "web", 1, 1)), Optional::empty);
        source.setSlice(new ObjectName("shop", "db"), Optional.of(slice("shop", "db", 1, 1)), Optional::empty);
        source.setSlice(new ObjectName("shop", "db"), Optional.empty(), Optional::empty);
        source.setService(ObjectName.of(web), Optional.empty(), Optional::empty);

        assertThat(changes).containsExactly(Urgency.LOW, Urgency.HIGH, Urgency.HIGH, Urgency.HIGH);
    }

    @Test
    void the_larger_a_zone_the_less_often_it_is_published() {
        assertThat(pauseWithEndpoints(10)).isEqualTo(Duration.ofMillis(50));
        assertThat(pauseWithEndpoints(10_000)).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
    }

    private static Duration pauseWithEndpoints(int endpoints) {
        return ZonePublisher.pauseAfter(FixedZoneSource.content(
                List.of(headless("shop", "db")), List.of(slice("shop", "db", 1, endpoints)), ZoneBuilder.BUDGET_BYTES));
    }

    @Test
    @Tag("long")
    void ten_times_a_large_service_fits_into_the_default_heap() throws IOException {
        SmallHeap.run(List.of(), Large.class);
    }

    /** 50,000 endpoints with 5 ports, and tenants who take all that is left. */
    static final class Large {
        public static void main(String[] arguments) {
            List<Service> services = new ArrayList<>(List.of(headless("large", "db")));
            List<EndpointSlice> slices = new ArrayList<>(List.of(slice("large", "db", 5, 50_000)));
            for (int i = 0; i < 4; i++) {
                services.add(headless("greedy" + i, "db"));
                slices.add(slice("greedy" + i, "db", 10_000, 1_000));
            }
            ZoneSource source = FixedZoneSource.of("cluster.local", services, slices);
            Zone served = DnsServerTestBase.zoneOf(source);
            Zone next = DnsServerTestBase.zoneOf(source);
            for (Zone zone : List.of(served, next)) {
                assertThat(records(zone, "db.large", Type.A)).hasSize(4096);
            }
        }
    }

    private static Service headless(String namespace, String name) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withClusterIP("None")
                .endSpec()
                .build();
    }

    private static EndpointSlice slice(String namespace, String service, int ports, int endpoints) {
        EndpointSlice slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .addToLabels("kubernetes.io/service-name", service)
                .endMetadata()
                .withAddressType("IPv4")
                .build();
        slice.setPorts(IntStream.range(0, ports)
                .mapToObj(i -> new EndpointPort(null, "p" + i, 1 + i, "TCP"))
                .toList());
        slice.setEndpoints(IntStream.range(0, endpoints)
                .mapToObj(i -> new EndpointBuilder()
                        .withAddresses(PODS.address(1L + i))
                        .build())
                .toList());
        return slice;
    }
}
