package org.nakhoda.node.dns;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.nakhoda.client.metrics.MetricRegistry;
import org.nakhoda.config.settings.DnsSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Answers a query from the first of these that has its name: the host entries, the cluster's zone, the cache, the upstream servers. */
final class Resolver {
    private static final Logger LOG = LoggerFactory.getLogger(Resolver.class);
    private static final long CACHE_BYTES = 4 << 20;

    private final Supplier<Zone> zones;
    private final MetricRegistry registry = new MetricRegistry();
    private final DnsMetrics metrics = new DnsMetrics(registry);
    private final HostEntries hosts;
    private final ReplyCache cache;

    /** The most specific domain first; the last one is the root. */
    private final List<UpstreamForwarder> forwarders = new ArrayList<>();

    /** The last one of the server's own, so that a client that repeats its query does not fill the log. */
    private String failure = "";

    /** @param own whether this server listens at an address, which is then no upstream server */
    Resolver(
            Supplier<Zone> zones,
            DnsSettings settings,
            Predicate<InetSocketAddress> own,
            UpstreamTransport transport,
            EventLoopClock clock) {
        this.zones = zones;
        this.hosts = new HostEntries(settings.hosts());
        this.cache = new ReplyCache(CACHE_BYTES, clock::nanoTime);
        settings.stubDomains().stream()
                .collect(Collectors.groupingBy(
                        stub -> DnsNames.absolute(stub.domain()),
                        Collectors.mapping(stub -> stub.server().toSocketAddress(), Collectors.toList())))
                .forEach((domain, servers) ->
                        forwarders.add(new UpstreamForwarder(domain, () -> servers, transport, clock)));
        List<InetSocketAddress> named = settings.upstreams().stream()
                .map(DnsSettings.Server::toSocketAddress)
                .toList();
        ResolvConf file = new ResolvConf(settings.resolvConf());
        forwarders.add(new UpstreamForwarder(
                Name.root,
                () -> named.isEmpty()
                        ? file.servers().stream().filter(own.negate()).toList()
                        : named,
                transport,
                clock));
        forwarders.sort(Comparator.comparingInt(forwarder -> -forwarder.domain().labels()));
    }

    /** @param respond is called once, before this method returns unless an upstream server has to be asked */
    void answer(Query query, InetAddress from, boolean tcp, Consumer<byte[]> respond) {
        Message message = query.message().orElse(null);
        if (message == null) {
            respond.accept(query.refusal());
            return;
        }
        QueryingClient client = QueryingClient.of(from, tcp, message);
        long began = System.nanoTime();
        Consumer<Reply> send = reply -> {
            metrics.answered(message, from, tcp, reply.rcode(), began);
            respond.accept(ReplyEncoder.encode(message, reply.shuffled(), client.limit()));
        };
        int rcode = check(message);
        if (rcode != Rcode.NOERROR) {
            send.accept(Reply.error(rcode));
            return;
        }
        try {
            resolve(QueryCacheKey.of(message), client, true, send);
        } catch (RuntimeException e) {
            if (!e.toString().equals(failure)) {
                failure = e.toString();
                LOG.error("Failed to resolve the DNS query {}", message.getQuestion(), e);
            }
            send.accept(Reply.error(Rcode.SERVFAIL));
        }
    }

    MetricRegistry metrics() {
        return registry;
    }

    private static int check(Message query) {
        Record question = query.getQuestion();
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            return Rcode.NOTIMP;
        }
        if (question == null || query.getHeader().getCount(Section.QUESTION) != 1) {
            return Rcode.FORMERR;
        }
        if (query.getOPT() != null && query.getOPT().getVersion() > 0) {
            return Rcode.BADVERS;
        }
        return question.getDClass() == DClass.IN || question.getDClass() == DClass.ANY ? Rcode.NOERROR : Rcode.REFUSED;
    }

    /** @param inZone false for the target of an alias that has left the zone */
    private void resolve(QueryCacheKey question, QueryingClient client, boolean inZone, Consumer<Reply> done) {
        Name name = question.name();
        Zone zone = zones.get();
        UpstreamForwarder forwarder = forwarders.stream()
                .filter(one -> name.subdomain(one.domain()))
                .findFirst()
                .orElseThrow();
        boolean delegated = forwarder.domain().subdomain(zone.domain());
        Reply local = hosts.answer(name, question.type())
                .or(() -> inZone && !delegated
                        ? new ClusterZoneResolver(zone).answer(name, question.type())
                        : Optional.empty())
                .orElse(null);
        if (local == null) {
            forward(forwarder, question, client, done);
        } else if (question.type() != Type.CNAME
                && !local.answer().isEmpty()
                && local.answer().get(local.answer().size() - 1) instanceof CNAMERecord alias) {
            // the client cannot repeat this query over TCP, so it is done here if the response is truncated
            resolve(
                    QueryCacheKey.of(alias.getTarget(), question.type()),
                    new QueryingClient(client.address(), true, client.udpSize()),
                    false,
                    target -> done.accept(local.followedBy(target)));
        } else {
            done.accept(local);
        }
    }

    private void forward(
            UpstreamForwarder forwarder, QueryCacheKey question, QueryingClient client, Consumer<Reply> done) {
        Optional<Reply> cached = cache.get(question);
        metrics.lookedUp(cached);
        cached.ifPresentOrElse(
                done,
                () -> forwarder.ask(
                        question,
                        client,
                        response -> {
                            Reply reply = Reply.of(response);
                            cache.put(question, reply);
                            done.accept(reply);
                        },
                        rcode -> done.accept(Reply.error(rcode))));
    }
}
