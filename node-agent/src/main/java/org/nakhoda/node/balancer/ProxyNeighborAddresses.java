package org.nakhoda.node.balancer;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.host.process.HostCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Addresses that this node's kernel answers for on its link, beside the node's own. Each is lent for a minute and has to be set
 * again before: when the agent is gone, and another node takes the address over, this one lets go by itself.
 */
final class ProxyNeighborAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyNeighborAddresses.class);
    private static final String LENT_SECONDS = "60";
    private static final int DISCARD_PORT = 9;
    /** Neighbours that have just heard of the old node believe no other for a second. */
    private static final int ANNOUNCEMENTS = 5;

    private static final Pattern GATEWAY = Pattern.compile("via (\\S+) dev (\\S+)");

    private final IpAddress nodeAddress;
    /** With how often each has still to be announced. */
    private final Map<IpAddress, Integer> held = new HashMap<>();

    /** @param nodeAddress on the interface that is to answer */
    ProxyNeighborAddresses(IpAddress nodeAddress) {
        this.nodeAddress = nodeAddress;
    }

    /**
     * Holds these addresses for the next minute, and no others.
     *
     * @return whether some are new, and this is to be called again after a second, for the link may not have noticed
     */
    boolean hold(Set<IpAddress> wanted) throws IOException {
        if (wanted.isEmpty() && held.isEmpty()) {
            return false;
        }
        NetworkInterface link = NetworkInterface.getByInetAddress(nodeAddress.toInetAddress());
        if (link == null) {
            throw new IOException("no interface has the node's address " + nodeAddress);
        }
        for (IpAddress address : Set.copyOf(held.keySet())) {
            if (!wanted.contains(address)) {
                held.remove(address); // even if it cannot be deleted, it ends within a minute
                HostCommand.run("ip", "address", "delete", whole(address), "dev", link.getName());
                LOG.info("Stopped announcing the load balancer address {}", address);
            }
        }
        for (IpAddress address : wanted) {
            HostCommand.run(
                    "ip",
                    "address",
                    "replace",
                    whole(address),
                    "dev",
                    link.getName(),
                    "valid_lft",
                    LENT_SECONDS,
                    "preferred_lft",
                    "0");
            if (held.putIfAbsent(address, ANNOUNCEMENTS) == null) {
                LOG.info("Announcing the load balancer address {} from this node", address);
            }
            if (held.get(address) > 0) {
                held.merge(address, -1, Integer::sum);
                announce(address);
            }
        }
        return held.values().stream().anyMatch(left -> left > 0);
    }

    private static String whole(IpAddress address) {
        return IpPrefix.of(address).toString();
    }

    /** False if another program has removed an address that this node holds. */
    boolean isIntact() throws IOException {
        if (held.isEmpty()) {
            return true;
        }
        NetworkInterface link = NetworkInterface.getByInetAddress(nodeAddress.toInetAddress());
        return link != null
                && link.inetAddresses()
                        .map(IpAddress::of)
                        .collect(Collectors.toSet())
                        .containsAll(held.keySet());
    }

    /**
     * Tells the link where the address is now. Whoever hears a question for the gateway's hardware address notes who asks (RFC
     * 826), so the kernel is made to ask in the address's name. IPv6 neighbours find out by themselves when the old one is silent.
     */
    private static void announce(IpAddress address) {
        if (address.isIpv6()) {
            return;
        }
        try {
            Matcher gateway = GATEWAY.matcher(HostCommand.run("ip", "-4", "route", "show", "default"));
            if (gateway.find()) {
                HostCommand.run("ip", "neighbour", "flush", "to", gateway.group(1), "dev", gateway.group(2));
                try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(address.toInetAddress(), 0))) {
                    socket.send(
                            new DatagramPacket(new byte[0], 0, InetAddress.getByName(gateway.group(1)), DISCARD_PORT));
                }
            }
        } catch (IOException e) {
            LOG.debug("Failed to send a gratuitous ARP or neighbor advertisement for {}: {}", address, e.getMessage());
        }
    }
}
