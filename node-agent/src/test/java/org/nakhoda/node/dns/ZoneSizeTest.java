package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.settings.IpRange;
import org.nakhoda.node.budget.SmallHeap;
import org.nakhoda.node.event.ObjectWarnings;
import org.xbill.DNS.Name;

/** A headless Service has a record for each endpoint and port. */
class ZoneSizeTest {
    private static final IpRange PODS = IpRange.parse("10.244.0.0/16");

    @Test
    void a_service_beyond_its_namespaces_share_costs_only_its_own_records() {
        Service huge = headless("greedy", "huge");
        Zone zone = Zone.of(
                "cluster.local",
                List.of(PODS),
                List.of(huge, headless("greedy", "small"), headless("other", "small")),
                List.of(
                        slice("greedy", "huge", 1_000, 1_000),
                        slice("greedy", "small", 1, 2),
                        slice("other", "small", 1, 2)),
                List.of());

        assertThat(zone.warnings()).extracting(ObjectWarnings.Warning::object).containsExactly(huge);
        assertThat(zone.find(Name.fromConstantString("small.greedy.svc.cluster.local.")))
                .hasSize(2);
        assertThat(zone.find(Name.fromConstantString("small.other.svc.cluster.local.")))
                .hasSize(2);
    }

    @Test
    void a_large_zone_is_rebuilt_at_most_once_a_second() {
        AtomicLong nanos = new AtomicLong();
        ZoneCache cache = new ZoneCache(
                new DnsServer.Source(
                        "cluster.local",
                        List.of(PODS),
                        () -> List.of(headless("shop", "db")),
                        () -> List.of(slice("shop", "db", 40, 1_000)),
                        List::of),
                warnings -> {},
                nanos::get);
        Zone first = cache.get();

        cache.changed();
        assertThat(cache.get()).isSameAs(first);
        nanos.set(1_000_000_000);
        assertThat(cache.get()).isNotSameAs(first);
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
            AtomicLong seconds = new AtomicLong();
            ZoneCache cache = new ZoneCache(
                    new DnsServer.Source("cluster.local", List.of(PODS), () -> services, () -> slices, List::of),
                    warnings -> {},
                    () -> seconds.incrementAndGet() * 1_000_000_000);
            for (int i = 0; i < 2; i++) {
                assertThat(cache.get().find(Name.fromConstantString("db.large.svc.cluster.local.")))
                        .hasSize(4096);
                cache.changed();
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
