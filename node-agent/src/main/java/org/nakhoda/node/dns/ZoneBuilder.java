package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.node.budget.NamespaceByteBudget;
import org.nakhoda.node.dns.ServiceEntry.Member;
import org.nakhoda.node.dns.ServiceEntry.Port;
import org.nakhoda.node.dns.ServiceEntry.Slice;
import org.nakhoda.node.event.ObjectWarnings;
import org.xbill.DNS.Name;
import org.xbill.DNS.TextParseException;

/**
 * Reads Services and EndpointSlices into the entries of a {@link Zone}, within a {@link NamespaceByteBudget}. The Services themselves are
 * charged first, then the endpoints of headless Services, then the other endpoints. Small ones go first, so that a Service that exhausts
 * its namespace's share loses only its own records.
 */
final class ZoneBuilder {
    static final long BUDGET_BYTES = 32L << 20;
    private static final String SERVICE_NAME = "kubernetes.io/service-name";
    private static final int SERVICE_BYTES = 512;
    private static final int MEMBER_BYTES = 256;
    private static final int PORT_BYTES = 64;
    private static final String TOO_LARGE =
            "DNS records are missing, because they exceed the namespace's share of the node's memory; use fewer endpoints or ports.";
    private static final String INVALID =
            "DNS records are missing, because an address or a name is not valid in DNS; a label has at most 63 characters.";

    private final NamespaceByteBudget budget;
    private final List<ServiceEntry> entries = new ArrayList<>();
    private final Map<String, ObjectWarnings.Warning> warnings = new LinkedHashMap<>();
    private long bytes;

    private record Pending(Service service, ServiceEntry entry, List<EndpointSlice> slices, long endpoints) {}

    ZoneBuilder(Collection<Service> services, Collection<EndpointSlice> slices, long budgetBytes) {
        budget = new NamespaceByteBudget(budgetBytes);
        Map<String, List<EndpointSlice>> byService = new HashMap<>();
        for (EndpointSlice slice : slices) {
            Map<String, String> labels = slice.getMetadata().getLabels();
            if (labels != null && labels.containsKey(SERVICE_NAME) && !"FQDN".equals(slice.getAddressType())) {
                byService
                        .computeIfAbsent(
                                slice.getMetadata().getNamespace() + "/" + labels.get(SERVICE_NAME),
                                absent -> new ArrayList<>())
                        .add(slice);
            }
        }
        List<Pending> pending = new ArrayList<>();
        services.stream()
                .sorted(Comparator.comparingInt(
                        service -> service.getSpec().getPorts().size()))
                .forEachOrdered(service -> entry(service).ifPresent(entry -> {
                    List<EndpointSlice> own = byService.getOrDefault(key(service), List.of());
                    entries.add(entry);
                    pending.add(new Pending(
                            service,
                            entry,
                            own,
                            own.stream()
                                    .mapToLong(slice -> slice.getEndpoints().size())
                                    .sum()));
                }));
        pending.sort(
                Comparator.comparing((Pending one) -> !one.entry().clusterIps().isEmpty())
                        .thenComparingLong(Pending::endpoints));
        pending.forEach(this::addEndpoints);
    }

    List<ServiceEntry> entries() {
        return entries;
    }

    /** The Services that lack records. */
    List<ObjectWarnings.Warning> warnings() {
        return List.copyOf(warnings.values());
    }

    /** An estimate of the zone's heap, which also measures the work of building it. */
    long bytes() {
        return bytes;
    }

    private Optional<ServiceEntry> entry(Service service) {
        var spec = service.getSpec();
        if (!charge(service, SERVICE_BYTES + (long) PORT_BYTES * spec.getPorts().size())) {
            return Optional.empty();
        }
        try {
            Optional<Name> externalName = Optional.empty();
            if ("ExternalName".equals(spec.getType())) {
                if (IpAddress.tryParse(spec.getExternalName()).isPresent()) {
                    warn(
                            service,
                            "The Service has no DNS record, because spec.externalName is an IP address; use a headless Service with an EndpointSlice.");
                    return Optional.empty();
                }
                externalName = Optional.of(Name.fromString(spec.getExternalName(), Name.root));
            }
            List<String> addresses = spec.getClusterIPs().isEmpty()
                    ? Stream.ofNullable(spec.getClusterIP()).toList()
                    : spec.getClusterIPs();
            return Optional.of(new ServiceEntry(
                    service.getMetadata().getNamespace(),
                    service.getMetadata().getName(),
                    externalName,
                    addresses.stream()
                            .filter(address -> !address.isEmpty() && !address.equals("None"))
                            .map(IpAddress::parse)
                            .toList(),
                    orNone(spec.getPorts().stream()
                            .map(port -> port(port.getName(), port.getProtocol(), port.getPort()))
                            .toList()),
                    new ArrayList<>()));
        } catch (TextParseException | IllegalArgumentException e) {
            warn(service, INVALID);
            return Optional.empty();
        }
    }

    private void addEndpoints(Pending pending) {
        Service service = pending.service();
        for (EndpointSlice slice : pending.slices()) {
            if (!charge(service, PORT_BYTES * (1L + slice.getPorts().size()))) {
                return;
            }
            List<Member> members = new ArrayList<>();
            pending.entry()
                    .slices()
                    .add(new Slice(
                            orNone(slice.getPorts().stream()
                                    .map(port -> port(port.getName(), port.getProtocol(), port.getPort()))
                                    .toList()),
                            members));
            for (Endpoint endpoint : slice.getEndpoints()) {
                if (endpoint.getConditions() != null
                        && Boolean.FALSE.equals(endpoint.getConditions().getReady())) {
                    continue;
                }
                for (String text : endpoint.getAddresses()) {
                    if (!charge(service, MEMBER_BYTES)) {
                        return;
                    }
                    IpAddress.tryParse(text)
                            .ifPresentOrElse(
                                    address -> members.add(new Member(label(endpoint.getHostname(), text), address)),
                                    () -> warn(service, INVALID));
                }
            }
        }
    }

    private static String label(String hostname, String address) {
        if (hostname != null && !hostname.isEmpty()) {
            return lower(hostname);
        }
        String dashed = lower(address).replace('.', '-').replace(':', '-');
        return dashed.endsWith("-") ? dashed + "0" : dashed;
    }

    private static Port port(String name, String protocol, Integer number) {
        return new Port(
                lower(Objects.requireNonNullElse(name, "")),
                lower(Objects.requireNonNullElse(protocol, "TCP")),
                number == null || number < 0 || number > 65535 ? Port.NONE.number() : number);
    }

    private static List<Port> orNone(List<Port> ports) {
        return ports.isEmpty() ? List.of(Port.NONE) : ports;
    }

    private boolean charge(Service service, long size) {
        if (!budget.tryCharge(service.getMetadata().getNamespace(), size)) {
            warn(service, TOO_LARGE);
            return false;
        }
        bytes += size;
        return true;
    }

    private void warn(Service service, String message) {
        warnings.put(key(service), new ObjectWarnings.Warning(service, message));
    }

    private static String key(Service service) {
        return service.getMetadata().getNamespace() + "/"
                + service.getMetadata().getName();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
