package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.queue.ObjectName;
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
    private static final int SERVICE_BYTES = 512;
    private static final int MEMBER_BYTES = 256;
    private static final int PORT_BYTES = 64;
    private static final String TOO_LARGE =
            "DNS records are missing, because they exceed the namespace's share of the node's memory; use fewer endpoints or ports.";
    private static final String INVALID =
            "DNS records are missing, because an address or a name is not valid in DNS; a label has at most 63 characters.";

    private final NamespaceByteBudget budget;
    private final List<ServiceEntry> entries = new ArrayList<>();
    private final Map<ObjectName, ObjectWarnings.Warning> warnings = new LinkedHashMap<>();
    private final Parsed parsed = new Parsed();
    private long bytes;

    /** What was read completely and without a warning. It is all in the zone, so the budget bounds it too. */
    static final class Parsed {
        private final Map<ZoneInput<Service>, ServiceEntry> services = new IdentityHashMap<>();
        private final Map<ZoneInput<EndpointSlice>, ParsedSlice> slices = new IdentityHashMap<>();
    }

    private record ParsedSlice(Slice slice, long bytes) {}

    private record Pending(
            ZoneInput<Service> service, ServiceEntry entry, List<ZoneInput<EndpointSlice>> slices, long endpoints) {}

    /** @param previous of the builder before this one */
    ZoneBuilder(
            Collection<ZoneInput<Service>> services,
            Collection<ZoneInput<EndpointSlice>> slices,
            long budgetBytes,
            Parsed previous) {
        budget = new NamespaceByteBudget(budgetBytes);
        Map<ObjectName, List<ZoneInput<EndpointSlice>>> byService =
                slices.stream().collect(Collectors.groupingBy(ZoneInput::service));
        List<Pending> pending = new ArrayList<>();
        services.stream()
                .sorted(Comparator.comparingInt(ZoneInput::size))
                .forEachOrdered(service -> entry(service, previous).ifPresent(entry -> {
                    List<ZoneInput<EndpointSlice>> own = byService.getOrDefault(service.service(), List.of());
                    long endpoints = 0;
                    for (ZoneInput<EndpointSlice> slice : own) {
                        endpoints += slice.size();
                    }
                    entries.add(entry);
                    pending.add(new Pending(service, entry, own, endpoints));
                }));
        pending.sort(
                Comparator.comparing((Pending one) -> !one.entry().clusterIps().isEmpty())
                        .thenComparingLong(Pending::endpoints));
        pending.forEach(one -> addEndpoints(one, previous));
    }

    Parsed parsed() {
        return parsed;
    }

    List<ServiceEntry> entries() {
        return entries;
    }

    /** The Services that lack records. */
    List<ObjectWarnings.Warning> warnings() {
        return List.copyOf(warnings.values());
    }

    /** An estimate of the zone's heap, which also measures the work of writing and reading it. */
    long bytes() {
        return bytes;
    }

    /** With an empty list of slices, for the caller to fill. */
    private Optional<ServiceEntry> entry(ZoneInput<Service> service, Parsed previous) {
        if (!charge(service, SERVICE_BYTES + (long) PORT_BYTES * service.size())) {
            return Optional.empty();
        }
        Optional<ServiceEntry> entry = Optional.ofNullable(previous.services.get(service))
                .or(() -> service.read().flatMap(object -> parse(service, object.getSpec())));
        entry.ifPresent(found -> parsed.services.put(service, found));
        return entry.map(found -> new ServiceEntry(
                found.namespace(),
                found.name(),
                found.externalName(),
                found.clusterIps(),
                found.ports(),
                new ArrayList<>()));
    }

    private Optional<ServiceEntry> parse(ZoneInput<Service> service, ServiceSpec spec) {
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
                    service.service().namespace(),
                    service.service().name(),
                    externalName,
                    addresses.stream()
                            .filter(address -> !address.isEmpty() && !address.equals("None"))
                            .map(IpAddress::parse)
                            .toList(),
                    orNone(spec.getPorts().stream()
                            .map(port -> port(port.getName(), port.getProtocol(), port.getPort()))
                            .toList()),
                    List.of()));
        } catch (TextParseException | IllegalArgumentException e) {
            warn(service, INVALID);
            return Optional.empty();
        }
    }

    private void addEndpoints(Pending pending, Parsed previous) {
        for (ZoneInput<EndpointSlice> input : pending.slices()) {
            ParsedSlice known = previous.slices.get(input);
            if (known != null && tryCharge(pending.service(), known.bytes())) {
                parsed.slices.put(input, known);
                pending.entry().slices().add(known.slice());
            } else if (!input.read()
                    .map(slice -> addSlice(pending, input, slice))
                    .orElse(true)) {
                return;
            }
        }
    }

    /** @return false if the budget is exhausted */
    private boolean addSlice(Pending pending, ZoneInput<EndpointSlice> input, EndpointSlice slice) {
        ZoneInput<Service> service = pending.service();
        long before = bytes;
        if (!charge(service, PORT_BYTES * (1L + slice.getPorts().size()))) {
            return false;
        }
        Slice added = new Slice(
                orNone(slice.getPorts().stream()
                        .map(port -> port(port.getName(), port.getProtocol(), port.getPort()))
                        .toList()),
                new ArrayList<>());
        pending.entry().slices().add(added);
        boolean valid = true;
        for (Endpoint endpoint : slice.getEndpoints()) {
            if (endpoint.getConditions() != null
                    && Boolean.FALSE.equals(endpoint.getConditions().getReady())) {
                continue;
            }
            for (String text : endpoint.getAddresses()) {
                if (!charge(service, MEMBER_BYTES)) {
                    return false;
                }
                Optional<IpAddress> address = IpAddress.tryParse(text);
                address.ifPresent(ip -> added.members().add(new Member(label(endpoint.getHostname(), text), ip)));
                valid &= address.isPresent();
            }
        }
        if (valid) {
            parsed.slices.put(input, new ParsedSlice(added, bytes - before));
        } else {
            warn(service, INVALID);
        }
        return true;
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

    /** Warns if it does not fit. */
    private boolean charge(ZoneInput<Service> service, long size) {
        boolean fits = tryCharge(service, size);
        if (!fits) {
            warn(service, TOO_LARGE);
        }
        return fits;
    }

    private boolean tryCharge(ZoneInput<Service> service, long size) {
        boolean fits = budget.tryCharge(service.service().namespace(), size);
        bytes += fits ? size : 0;
        return fits;
    }

    private void warn(ZoneInput<Service> service, String message) {
        service.read()
                .ifPresent(object -> warnings.put(service.service(), new ObjectWarnings.Warning(object, message)));
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
