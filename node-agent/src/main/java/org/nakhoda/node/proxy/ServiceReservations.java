package org.nakhoda.node.proxy;

import io.fabric8.kubernetes.api.model.Service;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.nakhoda.client.queue.ObjectName;

/** Which Services reserve node ports, and which have load balancer addresses and so depend on the {@link ReservedAddresses}. Thread-safe. */
final class ServiceReservations {
    private final Map<ObjectName, Set<ReservedAddresses.Port>> nodePorts = new ConcurrentHashMap<>();
    private final Set<ObjectName> loadBalancers = ConcurrentHashMap.newKeySet();

    /**
     * @param service empty if it was deleted
     * @return whether its node ports have changed
     */
    boolean update(ObjectName name, Optional<Service> service) {
        if (service.filter(ServiceReservations::hasIngress).isPresent()) {
            loadBalancers.add(name);
        } else {
            loadBalancers.remove(name);
        }
        Set<ReservedAddresses.Port> ports =
                Set.copyOf(service.map(ReservedAddresses::nodePorts).orElse(Set.of()));
        return ports.isEmpty() ? nodePorts.remove(name) != null : !ports.equals(nodePorts.put(name, ports));
    }

    private static boolean hasIngress(Service service) {
        return service.getStatus() != null
                && service.getStatus().getLoadBalancer() != null
                && !service.getStatus().getLoadBalancer().getIngress().isEmpty();
    }

    Set<ReservedAddresses.Port> nodePorts() {
        return nodePorts.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    Set<ObjectName> loadBalancers() {
        return Set.copyOf(loadBalancers);
    }
}
