package org.nakhoda.node.dns;

import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.api.net.IpAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * An upstream server and its health, as in CoreDNS's {@code forward} and {@code loop} plugins.
 *
 * <pre>
 * HEALTHY --a query fails--> CHECKED --three checks fail--> DOWN
 *    ^----------------any response to a check-----------------'
 * </pre>
 *
 * Apart from that, a server in use is sent a query for a random name every 30 seconds. If that query comes back to this node, the server
 * forwards to cluster DNS, and it gets no other queries until one no longer does.
 */
final class UpstreamServer {
    private static final Logger LOG = LoggerFactory.getLogger(UpstreamServer.class);
    private static final int MAX_FAILS = 2;
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration LOOP_INTERVAL = Duration.ofSeconds(30);
    private static final SecureRandom RANDOM = new SecureRandom();

    private final InetSocketAddress address;
    private final Name domain;
    private final UpstreamTransport transport;
    private final EventLoopClock clock;
    private boolean checking;
    private int fails;
    private boolean retired;
    private Optional<Name> loopProbe = Optional.empty();
    private long loopProbedAt;
    private boolean probeReturned;
    private boolean looping;

    /** @param domain whose names it is asked for */
    UpstreamServer(InetSocketAddress address, Name domain, UpstreamTransport transport, EventLoopClock clock) {
        this.address = address;
        this.domain = domain;
        this.transport = transport;
        this.clock = clock;
    }

    InetSocketAddress address() {
        return address;
    }

    boolean down() {
        return fails > MAX_FAILS;
    }

    boolean looping() {
        return looping;
    }

    /** It is no longer configured, so its checks end. */
    void retire() {
        retired = true;
    }

    void queryFailed() {
        if (!checking) {
            checking = true;
            check();
        }
    }

    private void check() {
        if (retired) {
            return;
        }
        transport.send(
                address,
                QueryCacheKey.of(Name.root, Type.NS),
                QueryingClient.MIN_UDP_BYTES,
                false,
                CHECK_TIMEOUT,
                outcome -> {
                    if (outcome instanceof UpstreamTransport.Response) {
                        if (down()) {
                            LOG.info("Upstream DNS server {} responds again", this);
                        }
                        fails = 0;
                        checking = false;
                        return;
                    }
                    if (!down() && ++fails > MAX_FAILS) {
                        LOG.warn(
                                "Upstream DNS server {} does not respond; other servers are preferred until it does",
                                this);
                    }
                    clock.after(CHECK_INTERVAL, this::check);
                });
    }

    void probeForLoopIfDue() {
        if (loopProbe.isPresent() && clock.nanoTime() - loopProbedAt < LOOP_INTERVAL.toNanos()) {
            return;
        }
        loopProbedAt = clock.nanoTime();
        probeReturned = false;
        loopProbe = DnsNames.below(
                domain, Long.toUnsignedString(RANDOM.nextLong()) + "." + Long.toUnsignedString(RANDOM.nextLong()));
        loopProbe.ifPresent(name -> transport.send(
                address,
                QueryCacheKey.of(name, Type.HINFO),
                QueryingClient.MIN_UDP_BYTES,
                false,
                CHECK_TIMEOUT,
                outcome -> {
                    if (looping && !probeReturned) {
                        looping = false;
                        LOG.info("Upstream DNS server {} no longer forwards to cluster DNS", this);
                    }
                }));
    }

    /** @return whether a query that this node has received is the one that it sent to this server to detect a loop */
    boolean recognizeProbe(QueryCacheKey question) {
        if (question.type() != Type.HINFO || !loopProbe.equals(Optional.of(question.name()))) {
            return false;
        }
        if (!looping) {
            LOG.error(
                    "Upstream DNS server {} forwards queries back to cluster DNS and is not used. Correct its configuration,"
                            + " or name other servers in dns-upstreams or dns-stub-domains",
                    this);
        }
        probeReturned = true;
        looping = true;
        return true;
    }

    @Override
    public String toString() {
        return IpAddress.of(address.getAddress()).toUrlHost() + ":" + address.getPort();
    }
}
