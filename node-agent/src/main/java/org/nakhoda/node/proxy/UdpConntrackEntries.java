package org.nakhoda.node.proxy;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.Protocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel's conntrack entries for UDP. UDP has no end of a connection: a client that goes on asking would be led to an endpoint that is
 * gone for ever. Flows to endpoints that still serve go on, whatever the policies say now.
 */
final class UdpConntrackEntries {
    private static final Logger LOG = LoggerFactory.getLogger(UdpConntrackEntries.class);

    private UdpConntrackEntries() {}

    /**
     * Where clients send to, and who may answer.
     *
     * @param address empty for any address of the node
     * @param places the endpoints that serve
     */
    record Frontend(Optional<IpAddress> address, int port, Set<Backend> places) {
        Frontend {
            places = Set.copyOf(places);
        }
    }

    record Backend(IpAddress address, int port) {}

    /** Finds routes that lead from a front to somebody who does not serve there. A front without endpoints keeps its flows. */
    static Predicate<ConntrackRoute> stale(Collection<Frontend> fronts) {
        Map<Backend, Frontend> byPlace = new HashMap<>();
        Map<Integer, Frontend> byPort = new HashMap<>();
        fronts.stream().filter(front -> !front.places().isEmpty()).forEach(front -> front.address()
                .ifPresentOrElse(
                        address -> byPlace.put(new Backend(address, front.port()), front),
                        () -> byPort.put(front.port(), front)));
        return route -> {
            Frontend front = byPlace.getOrDefault(new Backend(route.address(), route.port()), byPort.get(route.port()));
            return front != null && !front.places().contains(new Backend(route.answering(), route.answeringPort()));
        };
    }

    /** Makes the kernel forget what is stale. What cannot be forgotten is no reason to stop. */
    static void forget(Family family, Collection<Frontend> fronts) {
        if (fronts.stream().allMatch(front -> front.places().isEmpty())) {
            return;
        }
        try {
            for (ConntrackRoute route : ConntrackRoute.list(family, Protocol.UDP, stale(fronts))) {
                route.forget(family, Protocol.UDP);
            }
        } catch (IOException e) {
            LOG.warn(
                    "Failed to delete stale UDP conntrack entries, clients may still be sent to deleted"
                            + " endpoints: {}",
                    e.getMessage());
        }
    }
}
