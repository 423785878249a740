package org.nakhoda.node.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.network.KernelNetworkState.Route;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the node's network up again when another program has changed its routes, addresses or kernel options. When nothing has changed,
 * a pass only reads files in {@code /proc}. Not thread-safe.
 */
final class NetworkRepair {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkRepair.class);

    /** The state that a setup left unchanged; null while there is none. */
    private KernelNetworkState verified;

    private Set<String> options = Set.of();
    private final RouteTableReader routeTable = new RouteTableReader();

    /** The link of each pod address. The CNI plugin adds the route, and only the kernel knows it. */
    private final Map<IpAddress, String> podLinks = new HashMap<>();

    /** Idempotent. */
    interface Setup {
        /** @return the kernel options that the network depends on, as files below {@code /proc/sys/net} */
        Set<String> run() throws IOException;
    }

    /** Has the next pass run the setup, because what it should produce has changed. */
    void invalidate() {
        verified = null;
    }

    /** @param podCidrs this node's; none if another network connects the pods */
    void run(List<IpRange> podCidrs, Setup setup) throws IOException {
        List<Route> routes = routeTable.read();
        restorePodRoutes(routes, podCidrs);
        KernelNetworkState before = KernelNetworkState.read(routes, options);
        if (before.equals(verified)) {
            return;
        }
        verified = null;
        options = setup.run();
        // A state after a setup that changed something may already contain the next foreign change, so the next pass
        // runs it again.
        if (before.equals(KernelNetworkState.read(routeTable.read(), options))) {
            verified = before;
        }
    }

    private void restorePodRoutes(List<Route> routes, List<IpRange> podCidrs) {
        Map<IpAddress, String> missing = new HashMap<>(podLinks);
        podLinks.clear();
        for (Route route : routes) {
            IpAddress address = route.destination().address();
            if (route.isToOneAddress()
                    && route.isOnPodLink()
                    && gateway(address, podCidrs).isPresent()) {
                podLinks.put(address, route.device());
                missing.remove(address);
            }
        }
        for (Map.Entry<IpAddress, String> pod : missing.entrySet()) {
            Optional<IpAddress> gateway = gateway(pod.getKey(), podCidrs);
            if (gateway.isPresent()) {
                restore(pod.getKey(), pod.getValue(), gateway.get());
            }
        }
    }

    /** Empty unless the address may be a pod's of this node. */
    private static Optional<IpAddress> gateway(IpAddress address, List<IpRange> podCidrs) {
        return podCidrs.stream()
                .filter(range -> range.toPrefix().contains(address))
                .map(PodCidrs::gateway)
                .filter(gateway -> !gateway.equals(address))
                .findFirst();
    }

    private void restore(IpAddress pod, String link, IpAddress gateway) {
        if (!Files.isDirectory(Path.of("/proc/sys/net/ipv4/conf", link))) {
            return; // the pod was deleted
        }
        try {
            // "add" fails if a new pod has got the address meanwhile
            for (String command : List.of(
                    "link set " + link + " up",
                    NodeAddressDevice.addition(gateway, link),
                    "route add " + IpPrefix.of(pod) + " dev " + link)) {
                HostCommand.run(("ip " + command).split(" "));
            }
            podLinks.put(pod, link);
            LOG.warn("Another program removed the route to pod address {}, restored it", pod);
        } catch (IOException e) {
            LOG.debug("Failed to restore the route to pod address {}: {}", pod, e.getMessage());
        }
    }
}
