package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.queue.ObjectName;

/** Tracks the objects that the zone is made of, so that a build decodes only those that have changed. Only one thread may build at a time. */
public final class ZoneSource {
    enum Urgency {
        /** The change may affect what a Service's own name resolves to. */
        HIGH,
        /** The change affects only the names of single endpoints behind a cluster IP. */
        LOW
    }

    private final String domain;
    private final Map<ObjectName, ZoneInput<Service>> services = new ConcurrentHashMap<>();
    private final Map<ObjectName, ZoneInput<EndpointSlice>> slices = new ConcurrentHashMap<>();
    private final Set<String> namespaces = ConcurrentHashMap.newKeySet();
    private volatile Consumer<Urgency> listener = urgency -> {};
    private ZoneBuilder.Parsed parsed = new ZoneBuilder.Parsed();

    ZoneSource(String domain) {
        this.domain = domain;
    }

    /** Follows the informers. To be called before they start. */
    public static ZoneSource of(String domain, Informers informers) {
        ZoneSource source = new ZoneSource(domain);
        Informer<Service> services = informers.of(Service.class);
        Informer<EndpointSlice> slices = informers.of(EndpointSlice.class);
        services.onChange(change -> {
            ObjectName name = ObjectName.of(change.latest());
            source.setService(name, change.after(), () -> services.get(name));
        });
        slices.onChange(change -> {
            ObjectName name = ObjectName.of(change.latest());
            source.setSlice(name, change.after(), () -> slices.get(name));
        });
        informers
                .of(Namespace.class)
                .onChange(change ->
                        source.setNamespace(change.latest().getMetadata().getName(), !change.isDeletion()));
        return source;
    }

    /** @param changed replaces the previous listener, and does not block */
    void onChange(Consumer<Urgency> changed) {
        listener = changed;
    }

    /** @param service empty if it was deleted */
    void setService(ObjectName name, Optional<Service> service, Supplier<Optional<Service>> current) {
        services.compute(name, (key, old) -> service.map(present -> ZoneInput.of(present, current))
                .orElse(null));
        listener.accept(Urgency.HIGH);
    }

    /** @param slice empty if it was deleted */
    void setSlice(ObjectName name, Optional<EndpointSlice> slice, Supplier<Optional<EndpointSlice>> current) {
        Optional<ZoneInput<EndpointSlice>> after = slice.flatMap(present -> ZoneInput.of(present, current));
        ZoneInput<EndpointSlice> before = after.isPresent() ? slices.put(name, after.get()) : slices.remove(name);
        boolean headless = Stream.concat(Stream.ofNullable(before), after.stream())
                .flatMap(input -> Stream.ofNullable(services.get(input.service())))
                .anyMatch(ZoneInput::isHeadlessService);
        listener.accept(headless ? Urgency.HIGH : Urgency.LOW);
    }

    void setNamespace(String name, boolean exists) {
        if (exists ? namespaces.add(name) : namespaces.remove(name)) {
            listener.accept(Urgency.HIGH);
        }
    }

    ZoneBuilder content() {
        return content(ZoneBuilder.BUDGET_BYTES);
    }

    ZoneBuilder content(long budgetBytes) {
        ZoneBuilder content = new ZoneBuilder(services.values(), slices.values(), budgetBytes, parsed);
        parsed = content.parsed();
        return content;
    }

    ZoneSnapshot snapshot(List<IpAddress> addresses, long serial, ZoneBuilder content) {
        return new ZoneSnapshot(
                addresses, DnsNames.absolute(domain), serial, List.copyOf(namespaces), content.entries());
    }
}
