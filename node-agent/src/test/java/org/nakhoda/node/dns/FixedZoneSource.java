package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.nakhoda.client.queue.ObjectName;

/** Makes zones of given objects. */
final class FixedZoneSource {
    private FixedZoneSource() {}

    static ZoneSource of(
            String domain, Collection<Service> services, Collection<EndpointSlice> slices, String... namespaces) {
        ZoneSource source = new ZoneSource(domain);
        for (Service service : services) {
            source.setService(ObjectName.of(service), Optional.of(service), () -> Optional.of(service));
        }
        int count = 0;
        for (EndpointSlice slice : slices) {
            source.setSlice(new ObjectName("", "slice-" + count++), Optional.of(slice), () -> Optional.of(slice));
        }
        List.of(namespaces).forEach(namespace -> source.setNamespace(namespace, true));
        return source;
    }

    static ZoneBuilder content(Collection<Service> services, Collection<EndpointSlice> slices, long budgetBytes) {
        return of("cluster.local", services, slices).content(budgetBytes);
    }
}
