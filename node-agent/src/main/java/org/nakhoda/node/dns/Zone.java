package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.settings.IpRange;
import org.nakhoda.node.budget.NamespaceBudget;
import org.nakhoda.node.event.ObjectWarnings;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;

/**
 * The records of the cluster's domain at one moment. Immutable; built whole from what the informers hold, looked up by
 * name. Pod names of the form {@code 10-1-2-3.NAMESPACE.pod.DOMAIN}, or {@code fd00--5} for IPv6, are answered without being
 * stored.
 *
 * <p>Records grow as endpoints times ports, so a {@link NamespaceBudget} bounds them. A Service keeps the records that fit.
 */
final class Zone {
    private static final int TTL = 30;
    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private static final long BUDGET_BYTES = 32L << 20;
    private static final int NAME_BYTES = 256;
    private static final int RECORD_BYTES = 64;

    /** Of one name and type. A message of 64 KiB cannot hold this many, so clients see no difference. */
    private static final int MAX_RECORDS = 4096;

    private final Name domain;
    private final List<IpRange> podNetworks;
    private final Set<String> namespaces = new LinkedHashSet<>();
    private final Map<Name, List<Record>> records = new HashMap<>();

    /** Names that have no record but have names below them: they exist, and are empty. */
    private final Set<Name> branches = new LinkedHashSet<>();

    private final NamespaceBudget budget = new NamespaceBudget(BUDGET_BYTES);
    private final List<ObjectWarnings.Warning> warnings = new ArrayList<>();

    /** While the zone is built: the namespace that records are charged to, and what is wrong with the current Service. */
    private String charged = "";

    private Optional<String> problem = Optional.empty();
    private long size;

    private static final class BudgetExhaustedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** One thing that has records, and may have names or addresses that DNS cannot hold. */
    private interface Part {
        void add() throws TextParseException;
    }

    private Zone(Name domain, List<IpRange> podNetworks) {
        this.domain = domain;
        this.podNetworks = podNetworks;
    }

    static Zone of(
            String domain,
            List<IpRange> podNetworks,
            Collection<Service> services,
            Collection<EndpointSlice> slices,
            Collection<String> namespaces) {
        try {
            Zone zone = new Zone(Name.fromString(lower(domain), Name.root), podNetworks);
            zone.namespaces.addAll(namespaces);
            zone.add(zone.under("dns-version"), name -> new TXTRecord(name, DClass.IN, TTL, "1.1.0"));
            Map<String, List<EndpointSlice>> byService = new HashMap<>();
            for (EndpointSlice slice : slices) {
                Map<String, String> labels = slice.getMetadata().getLabels();
                if (labels != null && labels.containsKey(SERVICE_NAME)) {
                    byService
                            .computeIfAbsent(
                                    slice.getMetadata().getNamespace() + "/" + labels.get(SERVICE_NAME),
                                    k -> new ArrayList<>())
                            .add(slice);
                }
            }
            Function<Service, List<EndpointSlice>> slicesOf = service -> byService.getOrDefault(
                    service.getMetadata().getNamespace() + "/"
                            + service.getMetadata().getName(),
                    List.of());
            // small ones first, so that a Service that exhausts its namespace's share does not take them along
            services.stream()
                    .map(service -> Map.entry(size(service, slicesOf.apply(service)), service))
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(sized -> zone.addService(sized.getValue(), slicesOf.apply(sized.getValue())));
            zone.records.replaceAll((name, all) -> distinct(all));
            return zone;
        } catch (TextParseException e) {
            throw new IllegalArgumentException("\"" + domain + "\" is not a domain: " + e.getMessage(), e);
        }
    }

    private static long size(Service service, List<EndpointSlice> slices) {
        return "None".equals(service.getSpec().getClusterIP())
                ? slices.stream()
                        .mapToLong(slice -> (1L + slice.getPorts().size())
                                * slice.getEndpoints().stream()
                                        .mapToLong(endpoint ->
                                                endpoint.getAddresses().size())
                                        .sum())
                        .sum()
                : service.getSpec().getPorts().size();
    }

    private static List<Record> distinct(List<Record> all) {
        if (all.size() == 1) {
            return all;
        }
        Map<Integer, Integer> counts = new HashMap<>();
        return all.stream()
                .distinct()
                .filter(record -> counts.merge(record.getType(), 1, Integer::sum) <= MAX_RECORDS)
                .toList();
    }

    private void addService(Service service, List<EndpointSlice> slices) {
        charged = service.getMetadata().getNamespace();
        problem = Optional.empty();
        try {
            part(() -> add(service, slices));
        } catch (BudgetExhaustedException e) {
            problem = Optional.of(
                    "DNS records are missing, because they exceed the namespace's share of the node's memory; use fewer endpoints or named ports.");
        }
        problem.ifPresent(message -> warnings.add(new ObjectWarnings.Warning(service, message)));
    }

    /** What cannot be added costs nothing but its own records. */
    private void part(Part part) {
        try {
            part.add();
        } catch (BudgetExhaustedException e) {
            throw e;
        } catch (TextParseException | RuntimeException e) {
            charge(NAME_BYTES); // bounds the time that invalid parts take
            problem = Optional.of(
                    "DNS records are missing, because an address, a port or a name is not valid in DNS; a label has at most 63 characters.");
        }
    }

    private void charge(int bytes) {
        size += bytes;
        if (!budget.tryCharge(charged, bytes)) {
            throw new BudgetExhaustedException();
        }
    }

    /** An estimate of its heap, which also measures the work of building it. */
    long bytes() {
        return size;
    }

    /** The Services that lack records. */
    List<ObjectWarnings.Warning> warnings() {
        return Collections.unmodifiableList(warnings);
    }

    private void add(Service service, List<EndpointSlice> slices) throws TextParseException {
        Name name = under(service.getMetadata().getName(), service.getMetadata().getNamespace(), "svc");
        if ("ExternalName".equals(service.getSpec().getType())) {
            Name target = Name.fromString(service.getSpec().getExternalName(), Name.root);
            add(name, owner -> new CNAMERecord(owner, DClass.IN, TTL, target));
            return;
        }
        if ("None".equals(service.getSpec().getClusterIP())) {
            boolean unready = Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
            for (EndpointSlice slice : slices) {
                addHeadless(name, slice, unready);
            }
            return;
        }
        for (String address : clusterAddresses(service)) {
            addAddress(name, address);
            add(reverse(address), owner -> new PTRRecord(owner, DClass.IN, TTL, name));
        }
        for (ServicePort port : service.getSpec().getPorts()) {
            part(() -> addPort(name, port.getName(), port.getProtocol(), port.getPort(), name));
        }
    }

    private static List<String> clusterAddresses(Service service) {
        List<String> all = service.getSpec().getClusterIPs();
        if (all != null && !all.isEmpty()) {
            return all;
        }
        String one = service.getSpec().getClusterIP();
        return one == null || one.isEmpty() ? List.of() : List.of(one);
    }

    private void addHeadless(Name service, EndpointSlice slice, boolean unready) {
        if ("FQDN".equals(slice.getAddressType())) {
            return;
        }
        for (Endpoint endpoint : slice.getEndpoints()) {
            EndpointConditions conditions = endpoint.getConditions();
            boolean ready = conditions == null || !Boolean.FALSE.equals(conditions.getReady());
            if (!ready && !unready) {
                continue;
            }
            for (String address : endpoint.getAddresses()) {
                part(() -> addEndpoint(service, slice, endpoint.getHostname(), address));
            }
        }
    }

    private void addEndpoint(Name service, EndpointSlice slice, String hostname, String address)
            throws TextParseException {
        boolean named = hostname != null && !hostname.isEmpty();
        String host = named ? hostname : address.replace('.', '-').replace(':', '-');
        Name own = Name.fromString(lower(host), service);
        addAddress(service, address);
        addAddress(own, address);
        if (named) {
            add(reverse(address), owner -> new PTRRecord(owner, DClass.IN, TTL, own));
        }
        for (EndpointPort port : slice.getPorts()) {
            part(() -> addPort(service, port.getName(), port.getProtocol(), port.getPort(), own));
        }
    }

    private void addPort(Name service, String portName, String protocol, Integer port, Name target)
            throws TextParseException {
        if (portName == null || portName.isEmpty() || port == null) {
            charge(1); // bounds the time that unnamed ports take
            return;
        }
        String label = "_" + lower(portName) + "._" + lower(Objects.requireNonNullElse(protocol, "TCP"));
        add(Name.fromString(label, service), owner -> new SRVRecord(owner, DClass.IN, TTL, 0, 100, port, target));
    }

    private void addAddress(Name name, String address) {
        var inet = parse(address);
        add(name, owner -> record(owner, inet));
    }

    private static Record record(Name owner, java.net.InetAddress address) {
        return address.getAddress().length == 4
                ? new ARecord(owner, DClass.IN, TTL, address)
                : new AAAARecord(owner, DClass.IN, TTL, address);
    }

    private static java.net.InetAddress parse(String address) {
        return IpAddress.parse(address).toInetAddress();
    }

    private static Name reverse(String address) {
        return ReverseMap.fromAddress(parse(address));
    }

    private void add(Name name, java.util.function.Function<Name, Record> record) {
        List<Record> there = records.get(name);
        charge(there == null ? NAME_BYTES + RECORD_BYTES : RECORD_BYTES);
        if (there != null) {
            there.add(record.apply(there.get(0).getName()));
            return;
        }
        records.put(name, new ArrayList<>(List.of(record.apply(name))));
        for (int skipped = 1; name.labels() - skipped > domain.labels(); skipped++) {
            branches.add(new Name(name, skipped));
        }
    }

    private Name under(String... labels) throws TextParseException {
        return Name.fromString(lower(String.join(".", labels)), domain);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    Name domain() {
        return domain;
    }

    /** Whether this zone answers for a name: the cluster's domain, and the reverse names of addresses that it knows. */
    boolean holds(Name name) {
        return name.subdomain(domain) || records.containsKey(name);
    }

    /**
     * All records of a name.
     *
     * @return null if there is no such name; empty if there is, without records
     */
    List<Record> find(Name name) {
        List<Record> found = records.get(name);
        if (found != null) {
            return found;
        }
        if (name.equals(domain) || branches.contains(name)) {
            return List.of();
        }
        return pod(name);
    }

    private List<Record> pod(Name name) {
        if (name.labels() != domain.labels() + 3 || !name.getLabelString(2).equalsIgnoreCase("pod")) {
            return null;
        }
        String label = name.getLabelString(0);
        if (!namespaces.contains(lower(name.getLabelString(1)))) {
            return null;
        }
        return Stream.of(label.replace('-', '.'), label.replace('-', ':'))
                .filter(address -> podNetworks.stream().anyMatch(network -> network.contains(address)))
                .findFirst()
                .map(address -> List.of(record(name, parse(address))))
                .orElse(null);
    }
}
