package org.nakhoda.node.dns;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.node.dns.ServiceEntry.Port;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/** The records of a {@link Zone}, by the rules of CoreDNS's {@code kubernetes} plugin with {@code pods insecure}. Pure. */
final class ClusterZoneResolver {
    /** Bounds the work for one query. A message of 64 KiB cannot hold this many, so clients see no difference. */
    private static final int MAX_RECORDS = 4096;

    private static final int MAX_ALIASES = 11;
    private static final List<String> NAME_SERVER = List.of("ns", "dns");

    private final Zone zone;

    /**
     * Addresses that a name stands for, each with the same ports.
     *
     * @param parent relative to the domain; with a member's label before it, if it has one, it is the target of SRV records
     */
    private record Group(String parent, List<ServiceEntry.Member> members, List<Port> ports) {
        String target(ServiceEntry.Member member) {
            return member.label().isEmpty() ? parent : member.label() + "." + parent;
        }
    }

    /** What a name that exists stands for. */
    private record LookupResult(List<Group> groups, Optional<Name> alias) {
        static final Optional<LookupResult> NOTHING = Optional.of(new LookupResult(List.of(), Optional.empty()));

        static Optional<LookupResult> of(List<Group> groups) {
            return groups.isEmpty() ? Optional.empty() : Optional.of(new LookupResult(groups, Optional.empty()));
        }
    }

    ClusterZoneResolver(Zone zone) {
        this.zone = zone;
    }

    /**
     * @return empty if the name is not the cluster's. If an address was asked for and the answer ends with an alias, the alias's target
     *     is not the cluster's.
     */
    Optional<Reply> answer(Name name, int type) {
        if (name.subdomain(zone.domain())) {
            return Optional.of(inDomain(name, type));
        }
        if (type != Type.PTR) {
            return Optional.empty();
        }
        List<Record> pointers = DnsNames.reversed(name)
                .map(zone::namesOf)
                .orElseGet(Stream::empty)
                .limit(MAX_RECORDS)
                .distinct()
                .flatMap(target -> absolute(target).stream())
                .<Record>map(target -> new PTRRecord(name, DClass.IN, Reply.MAX_TTL, target))
                .toList();
        return pointers.isEmpty() ? Optional.empty() : Optional.of(Reply.authoritative(pointers, List.of()));
    }

    private Reply inDomain(Name name, int type) {
        List<String> labels = labels(name);
        if (type == Type.AXFR || type == Type.IXFR) {
            return Reply.error(Rcode.REFUSED);
        }
        if (type == Type.SOA) {
            return reply(labels.isEmpty() ? List.of(soa()) : List.of());
        }
        if (type == Type.NS && labels.isEmpty()) {
            return nameServer(name);
        }
        if (type == Type.TXT && labels.equals(List.of("dns-version"))) {
            return reply(List.of(new TXTRecord(name, DClass.IN, Reply.MAX_TTL, "1.1.0")));
        }
        LookupResult found = (labels.equals(NAME_SERVER) && (type == Type.TXT || type == Type.PTR)
                        ? Optional.<LookupResult>empty()
                        : find(labels))
                .orElse(null);
        // CoreDNS denies the existence of an empty name when it is asked for TXT
        if (found == null
                || (type == Type.TXT
                        && found.groups().isEmpty()
                        && found.alias().isEmpty())) {
            return Reply.negative(Rcode.NXDOMAIN, soa());
        }
        return switch (type) {
            case Type.A, Type.AAAA -> reply(addresses(name, type, found));
            case Type.CNAME ->
                reply(found.alias().map(target -> alias(name, target)).stream().toList());
            case Type.SRV -> services(name, found.groups());
            default -> reply(List.of());
        };
    }

    /** In lower case, without the domain's. */
    private List<String> labels(Name name) {
        List<String> labels = new ArrayList<>();
        for (int i = 0; i < name.labels() - zone.domain().labels(); i++) {
            labels.add(name.getLabelString(i).toLowerCase(Locale.ROOT));
        }
        return labels;
    }

    /** The labels are {@code [[ENDPOINT. | _PORT._PROTOCOL.]NAME.]NAMESPACE.(svc|pod)}. Empty if there is no such name. */
    private Optional<LookupResult> find(List<String> labels) {
        int count = labels.size();
        if (count == 0) {
            return LookupResult.NOTHING;
        }
        if (labels.equals(NAME_SERVER)) {
            return dnsService()
                    .flatMap(service -> LookupResult.of(List.of(clusterIps(service, List.of(Port.NONE)))))
                    .or(() -> LookupResult.NOTHING);
        }
        String kind = labels.get(count - 1);
        if (count > 5 || !(kind.equals("svc") || kind.equals("pod"))) {
            return Optional.empty();
        }
        if (count == 1) {
            return LookupResult.NOTHING;
        }
        String namespace = labels.get(count - 2);
        if (count == 2) {
            return zone.namespaces().contains(namespace) ? LookupResult.NOTHING : Optional.empty();
        }
        String name = labels.get(count - 3);
        return kind.equals("pod")
                ? pod(namespace, name)
                : zone.service(namespace, name).flatMap(service -> inService(service, labels.subList(0, count - 3)));
    }

    private Optional<LookupResult> pod(String namespace, String label) {
        return IpAddress.tryParse(label.replace('-', '.'))
                .or(() -> IpAddress.tryParse(label.replace('-', ':')))
                .filter(address -> zone.namespaces().contains(namespace))
                .flatMap(address -> LookupResult.of(List.of(new Group(
                        namespace + ".pod",
                        List.of(new ServiceEntry.Member(label, address)),
                        List.of(new Port("", "", 0))))));
    }

    private static Optional<LookupResult> inService(ServiceEntry service, List<String> prefix) {
        String endpoint = prefix.size() == 1 ? prefix.get(0) : "";
        String port = prefix.size() == 2 ? withoutUnderscore(prefix.get(0)) : "";
        String protocol = prefix.size() == 2 ? withoutUnderscore(prefix.get(1)) : "";
        if (service.externalName().isPresent()) {
            return (endpoint + port + protocol).isEmpty()
                    ? Optional.of(new LookupResult(List.of(), service.externalName()))
                    : Optional.empty();
        }
        if (!service.clusterIps().isEmpty() && endpoint.isEmpty()) {
            List<Port> ports = matching(service.ports(), port, protocol);
            return LookupResult.of(ports.isEmpty() ? List.of() : List.of(clusterIps(service, ports)));
        }
        List<Group> groups = new ArrayList<>();
        for (ServiceEntry.Slice slice : service.slices()) {
            List<ServiceEntry.Member> members = endpoint.isEmpty()
                    ? slice.members()
                    : slice.members().stream()
                            .filter(member -> member.label().equals(endpoint))
                            .toList();
            List<Port> ports = members.isEmpty() ? List.of() : matching(slice.ports(), port, protocol);
            if (!ports.isEmpty()) {
                groups.add(new Group(Zone.nameOf(service), members, ports));
            }
        }
        return LookupResult.of(groups);
    }

    private static Group clusterIps(ServiceEntry service, List<Port> ports) {
        return new Group(
                Zone.nameOf(service),
                service.clusterIps().stream()
                        .map(address -> new ServiceEntry.Member("", address))
                        .toList(),
                ports);
    }

    private static List<Port> matching(List<Port> ports, String name, String protocol) {
        return name.isEmpty() && protocol.isEmpty()
                ? ports
                : ports.stream().filter(port -> port.matches(name, protocol)).toList();
    }

    private static String withoutUnderscore(String label) {
        return label.startsWith("_") ? label.substring(1) : label;
    }

    /** Follows aliases within the domain. A chain that ends nowhere or goes in circles gives no records at all. */
    private List<Record> addresses(Name name, int type, LookupResult first) {
        List<Record> records = new ArrayList<>();
        Name owner = name;
        LookupResult found = first;
        while (found.alias().isPresent()) {
            Name target = found.alias().get();
            if (target.subdomain(owner) || records.size() == MAX_ALIASES) {
                return List.of();
            }
            records.add(alias(owner, target));
            if (!target.subdomain(zone.domain())) {
                return records;
            }
            owner = target;
            found = find(labels(target)).or(() -> LookupResult.NOTHING).orElseThrow();
        }
        Set<IpAddress> addresses = new LinkedHashSet<>();
        for (Group group : found.groups()) {
            for (ServiceEntry.Member member : group.members()) {
                if (addresses.size() == MAX_RECORDS) {
                    break;
                }
                if (DnsNames.type(member.address()) == type && addresses.add(member.address())) {
                    records.add(DnsNames.addressRecord(owner, member.address()));
                }
            }
        }
        return addresses.isEmpty() ? List.of() : records;
    }

    /** The weights share 100 among all pairs of an address and a port. The targets' addresses are additional records. */
    private Reply services(Name name, List<Group> groups) {
        long pairs = groups.stream()
                .mapToLong(
                        group -> (long) group.members().size() * group.ports().size())
                .sum();
        int weight = (int) Math.max(1, 100 / Math.max(1, pairs));
        Set<Record> records = new LinkedHashSet<>();
        Set<Record> additional = new LinkedHashSet<>();
        int left = MAX_RECORDS;
        for (Group group : groups) {
            for (int i = 0; i < group.members().size() && left > 0; i++) {
                ServiceEntry.Member member = group.members().get(i);
                Optional<Name> target = absolute(group.target(member));
                for (Port port :
                        group.ports().subList(0, Math.min(left, group.ports().size()))) {
                    left--;
                    if (target.isPresent() && port.number() != Port.NONE.number()) {
                        records.add(
                                new SRVRecord(name, DClass.IN, Reply.MAX_TTL, 0, weight, port.number(), target.get()));
                        additional.add(DnsNames.addressRecord(target.get(), member.address()));
                    }
                }
            }
        }
        return records.isEmpty()
                ? reply(List.of())
                : Reply.authoritative(List.copyOf(records), List.copyOf(additional));
    }

    private Reply nameServer(Name apex) {
        return dnsService()
                .flatMap(service -> absolute(Zone.nameOf(service))
                        .map(target -> Reply.authoritative(
                                List.of(new NSRecord(apex, DClass.IN, Reply.MAX_TTL, target)),
                                service.clusterIps().stream()
                                        .map(address -> DnsNames.addressRecord(target, address))
                                        .toList())))
                .orElseGet(() -> reply(List.of()));
    }

    private Optional<ServiceEntry> dnsService() {
        return zone.service("kube-system", "kube-dns");
    }

    private Reply reply(List<Record> records) {
        return records.isEmpty() ? Reply.negative(Rcode.NOERROR, soa()) : Reply.authoritative(records, List.of());
    }

    private static Record alias(Name owner, Name target) {
        return new CNAMERecord(owner, DClass.IN, Reply.MAX_TTL, target);
    }

    private Record soa() {
        return new SOARecord(
                zone.domain(),
                DClass.IN,
                Reply.MAX_TTL,
                absolute("ns.dns").orElse(zone.domain()),
                absolute("hostmaster").orElse(zone.domain()),
                zone.serial(),
                7200,
                1800,
                86400,
                Reply.MAX_TTL);
    }

    private Optional<Name> absolute(String relative) {
        return DnsNames.below(zone.domain(), relative);
    }
}
