package org.nakhoda.node.proxy;

import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.config.settings.Settings;

/** The ranges that cluster IPs come from: the setting {@code service-cidr} and the ServiceCIDR objects. */
final class ServiceNetworks {
    private ServiceNetworks() {}

    /**
     * No range of the result contains another. A ServiceCIDR that covers pods or a protected address is left out: packets to its unused
     * addresses are rejected, so the node would never learn that the mistake was corrected.
     */
    static List<IpRange> of(Settings settings, Collection<ServiceCIDR> objects, Set<IpAddress> protectedAddresses) {
        Stream<IpPrefix> added = objects.stream()
                .filter(object -> object.getSpec() != null)
                .flatMap(object -> object.getSpec().getCidrs().stream())
                .flatMap(cidr -> IpPrefix.tryParse(cidr).stream())
                .map(IpPrefix::masked)
                .filter(range -> protectedAddresses.stream().noneMatch(range::contains))
                .filter(range -> settings.clusterCidrs().stream()
                        .noneMatch(pods -> pods.toPrefix().overlaps(range)))
                .sorted();
        List<IpPrefix> all = Stream.concat(settings.serviceCidrs().stream().map(IpRange::toPrefix), added)
                .distinct()
                .toList();
        return all.stream()
                .filter(range -> all.stream().noneMatch(other -> !other.equals(range) && other.contains(range)))
                .map(IpRange::of)
                .toList();
    }
}
