package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.nakhoda.client.queue.ObjectName;

/**
 * One version of a Service or an EndpointSlice, as much as a {@link ZoneBuilder} needs to order its work without decoding the object. Instances
 * are compared by identity: the next builder reuses what was read for the same instance.
 */
final class ZoneInput<T> {
    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private final ObjectName service;
    private final int size;
    private final boolean headless;
    private final Supplier<Optional<T>> object;

    private ZoneInput(ObjectName service, int size, boolean headless, Supplier<Optional<T>> object) {
        this.service = service;
        this.size = size;
        this.headless = headless;
        this.object = object;
    }

    /** @param current reads the Service again, which this does not keep */
    static ZoneInput<Service> of(Service service, Supplier<Optional<Service>> current) {
        return new ZoneInput<>(
                ObjectName.of(service),
                service.getSpec().getPorts().size(),
                "None".equals(service.getSpec().getClusterIP()),
                current);
    }

    /** Empty if DNS does not use the slice. */
    static Optional<ZoneInput<EndpointSlice>> of(EndpointSlice slice, Supplier<Optional<EndpointSlice>> current) {
        Map<String, String> labels = slice.getMetadata().getLabels();
        if (labels == null || labels.get(SERVICE_NAME) == null || "FQDN".equals(slice.getAddressType())) {
            return Optional.empty();
        }
        ObjectName service = new ObjectName(slice.getMetadata().getNamespace(), labels.get(SERVICE_NAME));
        return Optional.of(new ZoneInput<>(service, slice.getEndpoints().size(), false, current));
    }

    /** The Service's name, also for a slice. */
    ObjectName service() {
        return service;
    }

    /** A Service's ports, or a slice's endpoints. */
    int size() {
        return size;
    }

    boolean isHeadlessService() {
        return headless;
    }

    /** May be a later version, or empty after a deletion. Another build follows in both cases. */
    Optional<T> read() {
        return object.get();
    }
}
