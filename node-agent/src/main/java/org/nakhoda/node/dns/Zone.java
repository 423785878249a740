package org.nakhoda.node.dns;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.xbill.DNS.Name;

/** The content of the cluster's domain at one moment. Immutable. {@link ClusterZoneResolver} makes records of it. */
final class Zone {
    private final Name domain;
    private final long serial;
    private final Set<String> namespaces;
    private final Map<String, ServiceEntry> services = new HashMap<>();
    private final Map<IpAddress, ServiceEntry> byClusterIp = new HashMap<>();
    private final Map<IpAddress, List<Membership>> byEndpoint = new HashMap<>();

    private record Membership(ServiceEntry service, String label) {}

    /** @param serial for the SOA record */
    Zone(Name domain, long serial, Collection<String> namespaces, Collection<ServiceEntry> entries) {
        this.domain = domain;
        this.serial = serial;
        this.namespaces = Set.copyOf(namespaces);
        for (ServiceEntry service : entries) {
            services.put(service.name() + "." + service.namespace(), service);
            service.clusterIps().forEach(address -> byClusterIp.put(address, service));
            for (ServiceEntry.Slice slice : service.slices()) {
                for (ServiceEntry.Member member : slice.members()) {
                    byEndpoint
                            .computeIfAbsent(member.address(), absent -> new ArrayList<>(1))
                            .add(new Membership(service, member.label()));
                }
            }
        }
    }

    Name domain() {
        return domain;
    }

    long serial() {
        return serial;
    }

    Set<String> namespaces() {
        return namespaces;
    }

    Optional<ServiceEntry> service(String namespace, String name) {
        return Optional.ofNullable(services.get(name + "." + namespace));
    }

    /** The Service that has this cluster IP, or else all endpoints that have the address. Relative to the domain. */
    Stream<String> namesOf(IpAddress address) {
        ServiceEntry service = byClusterIp.get(address);
        return service != null
                ? Stream.of(nameOf(service))
                : byEndpoint.getOrDefault(address, List.of()).stream()
                        .map(member -> member.label() + "." + nameOf(member.service()));
    }

    /** Relative to the domain. */
    static String nameOf(ServiceEntry service) {
        return service.name() + "." + service.namespace() + ".svc";
    }
}
