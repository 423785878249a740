package org.nakhoda.node.dns;

import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;

/**
 * Where nodes answer queries: at the IPv4 address that the settings tell every pod, and at the IPv6 one of the service {@code
 * kube-dns} for as long as it has one.
 */
public final class DnsListenAddresses {
    private static final ObjectName SERVICE = new ObjectName("kube-system", "kube-dns");

    private DnsListenAddresses() {}

    /** @param fixed the IPv4 address */
    public static List<IpAddress> of(String fixed, Lister<Service> services) {
        return Stream.concat(Stream.of(IpAddress.parse(fixed)), ipv6(services).stream())
                .toList();
    }

    public static Optional<IpAddress> ipv6(Lister<Service> services) {
        return services.get(SERVICE).stream()
                .flatMap(service -> service.getSpec().getClusterIPs().stream())
                .flatMap(address -> IpAddress.tryParse(address).stream())
                .filter(IpAddress::isIpv6)
                .findFirst();
    }

    /** Whether a change of this service may change the addresses. */
    public static boolean dependOn(Service service) {
        return ObjectName.of(service).equals(SERVICE);
    }
}
