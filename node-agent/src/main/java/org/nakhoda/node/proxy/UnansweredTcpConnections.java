package org.nakhoda.node.proxy;

import java.io.IOException;
import java.util.Set;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.Protocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TCP connections that nobody has answered yet. A client repeats its first packet for some seconds, and the kernel leads each to the
 * endpoint that it chose for the first one. Once it forgets that, the next one finds somebody who answers.
 */
final class UnansweredTcpConnections {
    private static final Logger LOG = LoggerFactory.getLogger(UnansweredTcpConnections.class);

    private UnansweredTcpConnections() {}

    /** @param silent addresses of endpoints that do not answer */
    static void forget(Family family, Set<IpAddress> silent) {
        if (silent.isEmpty()) {
            return;
        }
        try {
            ConntrackRoute.list(
                            family, Protocol.TCP, route -> silent.contains(route.answering()), "--state", "SYN_SENT")
                    .forEach(route -> route.forget(family, Protocol.TCP));
        } catch (IOException e) {
            LOG.warn(
                    "Failed to remove half-open connections to unreachable endpoints, clients may hang: {}",
                    e.getMessage());
        }
    }
}
