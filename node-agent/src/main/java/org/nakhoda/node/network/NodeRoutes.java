package org.nakhoda.node.network;

import java.io.IOException;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.host.process.HostCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel's routes to the pods of the other nodes. Those that are there are read anew each time, so that what an earlier
 * agent left, or a link that went down took away, is put right.
 */
final class NodeRoutes {
    /** One device for all nodes: each route names the node that its packets are for. */
    static final String VXLAN = "nakhoda-vxlan";

    /** What the outer headers of IP, UDP and VXLAN take, and what an inner one of Ethernet would. */
    static final int VXLAN_OVERHEAD = 50;

    private static final int BATCH = 500;
    private static final Logger LOG = LoggerFactory.getLogger(NodeRoutes.class);

    private NodeRoutes() {}

    /**
     * A route that cannot be set is logged, and tried again the next time.
     *
     * @param own ranges of this node
     */
    static void update(SortedMap<IpPrefix, PeerRoute> wanted, UplinkInterface uplink, List<IpRange> own)
            throws IOException {
        if (wanted.values().stream().anyMatch(route -> !route.sameLink())) {
            NetworkInterface existing = NetworkInterface.getByName(VXLAN);
            if (existing == null || !existing.isUp()) {
                device(uplink).stream().skip(existing == null ? 0 : 1).forEach(NodeRoutes::attempt);
            }
        }
        SortedMap<IpPrefix, PeerRoute> present = new TreeMap<>();
        for (IpRange range : own) {
            present.putAll(PeerRoute.read(ip(ofOurs("show", range))));
        }
        List<String> commands = changes(present, wanted, own);
        for (int from = 0; from < commands.size(); from += BATCH) {
            attemptAll(commands.subList(from, Math.min(commands.size(), from + BATCH)));
        }
    }

    /** Runs the commands in one process, which continues after one that fails. */
    private static void attemptAll(List<String> commands) {
        commands.forEach(command -> LOG.info("Updating the routes to other nodes' pods: {}", command));
        try {
            HostCommand.runWithInput(String.join("\n", commands) + "\n", "ip", "-force", "-batch", "-");
        } catch (IOException e) {
            LOG.warn("Failed to update some of these routes to other nodes' pods: {}", e.getMessage());
        }
    }

    private static String ofOurs(String action, IpRange ofFamily) {
        return (ofFamily.family() == Family.IPV4 ? "-4" : "-6") + " route " + action + " proto " + PeerRoute.PROTOCOL;
    }

    private static void attempt(String command) {
        try {
            ip(command);
            LOG.info("Updating the routes to other nodes' pods: {}", command);
        } catch (IOException e) {
            LOG.warn("Failed to update a route to another node's pods: {}", e.getMessage());
        }
    }

    /** The device carries IP packets without Ethernet, so that no hardware addresses need to be known. */
    static List<String> device(UplinkInterface uplink) {
        return List.of(
                "link add " + VXLAN + " type vxlan external gpe dstport 4790",
                "link set " + VXLAN + " mtu " + (uplink.mtu() - VXLAN_OVERHEAD) + " up");
    }

    static List<String> changes(
            SortedMap<IpPrefix, PeerRoute> present, SortedMap<IpPrefix, PeerRoute> wanted, List<IpRange> own) {
        List<String> commands = new ArrayList<>();
        present.forEach((pods, route) -> {
            if (!wanted.containsKey(pods)) {
                commands.add(route.removal());
            }
        });
        wanted.forEach((pods, route) -> {
            if (!route.equals(present.get(pods))) {
                commands.add(route.replacement(own));
            }
        });
        return commands;
    }

    static void remove(List<IpRange> clusterCidrs) throws IOException {
        for (IpRange range : clusterCidrs) {
            ip(ofOurs("flush", range));
        }
        if (NetworkInterface.getByName(VXLAN) != null) {
            ip("link delete " + VXLAN);
        }
    }

    private static String ip(String command) throws IOException {
        return HostCommand.run(("ip " + command).split(" "));
    }
}
