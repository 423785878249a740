package org.nakhoda.node.dns;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import org.xbill.DNS.Message;

/** One query to one server, and its response. */
interface UpstreamTransport {
    /** How an exchange has ended. */
    sealed interface Outcome {}

    record Response(Message message) implements Outcome {}

    record Timeout() implements Outcome {}

    /** The server cannot be reached, or has refused the connection. */
    record Unreachable() implements Outcome {}

    /** @param done is called once, on the event loop, after this method has returned */
    void send(
            InetSocketAddress server,
            QueryCacheKey question,
            int udpSize,
            boolean tcp,
            Duration timeout,
            Consumer<Outcome> done);
}
