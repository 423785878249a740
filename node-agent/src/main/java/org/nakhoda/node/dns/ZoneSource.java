package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;

/** Where the zone's content comes from. */
public record ZoneSource(
        String domain,
        Supplier<Collection<Service>> services,
        Supplier<Collection<EndpointSlice>> slices,
        Supplier<Collection<String>> namespaces) {

    /** What the informers hold at the time. To be called before they start. */
    public static ZoneSource of(String domain, Informers informers) {
        Informer<Namespace> namespaces = informers.of(Namespace.class);
        return new ZoneSource(
                domain,
                informers.of(Service.class)::all,
                informers.of(EndpointSlice.class)::all,
                () -> namespaces.all().stream()
                        .map(namespace -> namespace.getMetadata().getName())
                        .toList());
    }

    ZoneBuilder content() {
        return new ZoneBuilder(services.get(), slices.get(), ZoneBuilder.BUDGET_BYTES);
    }

    ZoneSnapshot snapshot(List<IpAddress> addresses, long serial, ZoneBuilder content) {
        return new ZoneSnapshot(
                addresses, DnsNames.absolute(domain), serial, List.copyOf(namespaces.get()), content.entries());
    }
}
