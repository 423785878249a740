package org.nakhoda.node.network;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.event.ObjectWarnings;

/**
 * The way to another node's pods of one family: plainly by way of the node on the same link, else inside VXLAN packets to it.
 * These go over IPv4, whatever is in them: so pods have IPv6 addresses where nodes have none.
 *
 * @param pods the node's range
 * @param node its address
 */
record PeerRoute(IpPrefix pods, IpAddress node, boolean sameLink) {
    /** Marks our routes among the kernel's: whatever bears it and leads to no node is left over from an earlier time. */
    static final String PROTOCOL = "78";

    private static final String VXLAN_ID = "20043";

    private static final Comparator<Node> OLDEST_FIRST = Comparator.comparing(
                    (Node node) -> node.getMetadata().getCreationTimestamp(),
                    Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparing(node -> node.getMetadata().getName());

    /**
     * A node may register with any {@code podCIDRs} and report any address. A range gets a route only if it is in the cluster's network
     * and overlaps neither this node's nor an older node's, so that no node can attract traffic that is not for its own pods.
     *
     * @param own ranges of this node: its pods have no use for addresses of other families
     * @param rejected is told of each node that gets no route to one of its ranges
     * @return by the range of pods
     */
    static SortedMap<IpPrefix, PeerRoute> toAll(
            Collection<Node> nodes,
            String ownName,
            List<IpRange> own,
            List<IpRange> clusterCidrs,
            UplinkInterface uplink,
            Consumer<ObjectWarnings.Warning> rejected) {
        List<Family> families = own.stream().map(IpRange::family).toList();
        List<IpPrefix> cluster = clusterCidrs.stream().map(IpRange::toPrefix).toList();
        TreeSet<IpPrefix> taken = own.stream().map(IpRange::toPrefix).collect(Collectors.toCollection(TreeSet::new));
        SortedMap<IpPrefix, PeerRoute> routes = new TreeMap<>();
        for (Node node : nodes.stream()
                .filter(node -> !ownName.equals(node.getMetadata().getName()))
                .sorted(OLDEST_FIRST)
                .toList()) {
            for (IpRange range : PodCidrs.of(node)) {
                IpPrefix pods = range.toPrefix();
                if (!families.contains(range.family())) {
                    continue;
                }
                if (cluster.stream().noneMatch(network -> network.contains(pods))) {
                    rejected.accept(new ObjectWarnings.Warning(
                            node, "No route to " + pods + ": spec.podCIDRs is outside cluster-cidr."));
                } else if (Stream.of(taken.floor(pods), taken.ceiling(pods))
                        .anyMatch(other -> other != null && other.overlaps(pods))) {
                    rejected.accept(new ObjectWarnings.Warning(
                            node, "No route to " + pods + ": spec.podCIDRs overlaps another node's."));
                } else {
                    taken.add(pods);
                    List<IpAddress> addresses = addresses(node, cluster, rejected);
                    to(pods, addresses, uplink).ifPresent(route -> routes.put(pods, route));
                }
            }
        }
        return routes;
    }

    private static Optional<PeerRoute> to(IpPrefix pods, List<IpAddress> addresses, UplinkInterface uplink) {
        return addresses.stream()
                .filter(address -> Family.of(address) == Family.of(pods.address()))
                .findFirst()
                .filter(uplink::reaches)
                .map(near -> new PeerRoute(pods, near, true))
                .or(() -> addresses.stream()
                        .filter(IpAddress::isIpv4)
                        .findFirst()
                        .map(far -> new PeerRoute(pods, far, false)));
    }

    private static List<IpAddress> addresses(
            Node node, List<IpPrefix> cluster, Consumer<ObjectWarnings.Warning> rejected) {
        List<IpAddress> addresses = new ArrayList<>();
        for (NodeAddress reported : node.getStatus() == null
                ? List.<NodeAddress>of()
                : node.getStatus().getAddresses()) {
            if ("InternalIP".equals(reported.getType())) {
                IpAddress.tryParse(reported.getAddress())
                        .filter(address -> !address.isLoopback() && !address.isUnspecified() && !address.isMapped())
                        .filter(address -> cluster.stream().noneMatch(network -> network.contains(address)))
                        .ifPresentOrElse(
                                addresses::add,
                                () -> rejected.accept(
                                        new ObjectWarnings.Warning(
                                                node,
                                                "An InternalIP is ignored: it is not an IP address, or is a loopback or pod address.")));
            }
        }
        return addresses;
    }

    /** @param listed by {@code ip route show}, a line each */
    static SortedMap<IpPrefix, PeerRoute> read(String listed) {
        SortedMap<IpPrefix, PeerRoute> routes = new TreeMap<>();
        listed.lines().filter(line -> !line.isBlank()).forEach(line -> {
            List<String> words = List.of(line.strip().split("\\s+"));
            boolean sameLink = !words.contains("encap");
            int node = words.indexOf(sameLink ? "via" : "dst") + 1;
            // a route that names no node gets an address that no node has, so that it is replaced
            IpPrefix.tryParse(words.get(0))
                    .or(() -> IpAddress.tryParse(words.get(0)).map(IpPrefix::of))
                    .ifPresent(pods -> routes.put(
                            pods,
                            new PeerRoute(
                                    pods,
                                    IpAddress.tryParse(words.get(node)).orElse(IpAddress.of(new byte[4])),
                                    sameLink)));
        });
        return routes;
    }

    /**
     * What {@code ip} is to be told.
     *
     * @param own ranges of this node. What the node itself sends through VXLAN comes from its own address there, for the answer
     *     has to take the same way
     */
    String replacement(List<IpRange> own) {
        String way = sameLink
                ? "via " + node
                : "encap ip id " + VXLAN_ID + " dst " + node + " dev " + NodeRoutes.VXLAN + " src " + source(own);
        return "route replace " + pods + " " + way + " proto " + PROTOCOL;
    }

    private IpAddress source(List<IpRange> own) {
        return own.stream()
                .filter(range -> range.family() == Family.of(pods.address()))
                .map(PodCidrs::gateway)
                .findFirst()
                .orElseThrow();
    }

    String removal() {
        return "route delete " + pods + " proto " + PROTOCOL;
    }
}
