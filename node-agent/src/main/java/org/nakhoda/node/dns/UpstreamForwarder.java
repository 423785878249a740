package org.nakhoda.node.dns;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;

/**
 * Asks the upstream servers of one domain, in their order, and skips those that are down unless all are. Each domain has its own queue,
 * so a silent server of one does not delay the names of another.
 */
final class UpstreamForwarder {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);

    /** Counts from a query's arrival, so that queries whose clients have given up do not hold up the queue. */
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_RUNNING = 1000;
    private static final int MAX_RUNNING_PER_CLIENT = 16;
    private static final int MAX_WAITING = 1024;

    private final Name domain;
    private final Supplier<List<InetSocketAddress>> configured;
    private final UpstreamTransport transport;
    private final EventLoopClock clock;
    private final FairQueue<InetAddress> queue = new FairQueue<>(MAX_RUNNING, MAX_RUNNING_PER_CLIENT, MAX_WAITING);
    private List<UpstreamServer> servers = List.of();
    private long refreshedAt;

    /** @param configured is asked again every second while there are queries, because a host may change its network */
    UpstreamForwarder(
            Name domain,
            Supplier<List<InetSocketAddress>> configured,
            UpstreamTransport transport,
            EventLoopClock clock) {
        this.domain = domain;
        this.configured = configured;
        this.transport = transport;
        this.clock = clock;
        this.refreshedAt = clock.nanoTime() - REFRESH_INTERVAL.toNanos();
    }

    Name domain() {
        return domain;
    }

    /**
     * @param responded gets a server's response
     * @param failed gets the response code for the client if there is none
     */
    void ask(QueryCacheKey question, QueryingClient client, Consumer<Message> responded, IntConsumer failed) {
        if (servers.stream().anyMatch(server -> server.recognizeProbe(question))) {
            failed.accept(Rcode.REFUSED);
            return;
        }
        long deadline = clock.nanoTime() + QUERY_TIMEOUT.toNanos();
        queue.add(
                client.address(),
                new FairQueue.Task(
                        ended -> new Attempts(question, client, deadline, response -> {
                                    ended.run();
                                    response.ifPresentOrElse(responded, () -> failed.accept(Rcode.SERVFAIL));
                                })
                                .next(),
                        () -> failed.accept(Rcode.REFUSED)));
    }

    private List<UpstreamServer> usable() {
        if (clock.nanoTime() - refreshedAt >= REFRESH_INTERVAL.toNanos()) {
            refreshedAt = clock.nanoTime();
            Map<InetSocketAddress, UpstreamServer> former = new HashMap<>();
            servers.forEach(server -> former.put(server.address(), server));
            servers = configured.get().stream()
                    .distinct()
                    .map(address -> Objects.requireNonNullElseGet(
                            former.remove(address), () -> new UpstreamServer(address, domain, transport, clock)))
                    .toList();
            former.values().forEach(UpstreamServer::retire);
        }
        List<UpstreamServer> usable = new ArrayList<>();
        for (UpstreamServer server : servers) {
            if (server.looping()) {
                server.probeForLoopIfDue();
            } else {
                usable.add(server);
            }
        }
        return usable.stream().allMatch(UpstreamServer::down)
                ? usable
                : usable.stream().filter(server -> !server.down()).toList();
    }

    /** One query's way through the servers. A server that was silent gets another turn while there is time. */
    private final class Attempts {
        private final QueryCacheKey question;
        private final QueryingClient client;
        private final long deadline;
        private final Consumer<Optional<Message>> done;
        private final Deque<UpstreamServer> turns = new ArrayDeque<>(usable());

        Attempts(QueryCacheKey question, QueryingClient client, long deadline, Consumer<Optional<Message>> done) {
            this.question = question;
            this.client = client;
            this.deadline = deadline;
            this.done = done;
        }

        void next() {
            if (turns.isEmpty() || deadline - clock.nanoTime() <= 0) {
                clock.after(Duration.ZERO, () -> done.accept(Optional.empty()));
                return;
            }
            UpstreamServer server = turns.remove();
            server.probeForLoopIfDue();
            send(server, false);
        }

        private void send(UpstreamServer server, boolean tcp) {
            transport.send(server.address(), question, client.udpSize(), tcp, ATTEMPT_TIMEOUT, outcome -> {
                if (!(outcome instanceof UpstreamTransport.Response response)) {
                    server.queryFailed();
                    if (outcome instanceof UpstreamTransport.Timeout) {
                        turns.add(server);
                    }
                    next();
                } else if (!tcp
                        && client.tcp()
                        && response.message().getHeader().getFlag(Flags.TC)) {
                    send(server, true);
                } else {
                    done.accept(Optional.of(response.message()));
                }
            });
        }
    }
}
