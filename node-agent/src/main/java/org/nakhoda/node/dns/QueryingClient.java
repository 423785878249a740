package org.nakhoda.node.dns;

import java.net.InetAddress;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;

/**
 * Who asks, and how long a response it takes.
 *
 * @param udpSize what its query allows over UDP, in bytes
 */
record QueryingClient(InetAddress address, boolean tcp, int udpSize) {
    static final int MIN_UDP_BYTES = 512;
    static final int MAX_UDP_BYTES = 4096;
    static final int MAX_TCP_BYTES = 65535;

    static QueryingClient of(InetAddress address, boolean tcp, Message query) {
        OPTRecord options = query.getOPT();
        return new QueryingClient(
                address,
                tcp,
                options == null
                        ? MIN_UDP_BYTES
                        : Math.max(MIN_UDP_BYTES, Math.min(MAX_UDP_BYTES, options.getPayloadSize())));
    }

    int limit() {
        return tcp ? MAX_TCP_BYTES : udpSize;
    }
}
