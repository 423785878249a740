package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.config.settings.DnsSettings;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Forwarding, caching and host entries, with simulated time and upstream servers. */
class ResolverTest {
    private static final String FIRST = "192.0.2.1";
    private static final String SECOND = "192.0.2.2";
    private static final String STUB = "192.0.2.3";

    private record Due(long at, long order, Runnable task) {}

    private final PriorityQueue<Due> due =
            new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::order));
    private final Set<String> silent = new HashSet<>();
    private final Set<String> looping = new HashSet<>();

    /** The servers that got a client's query. */
    private final List<String> asked = new ArrayList<>();

    private long now;
    private long scheduled;
    private int upstreamTtl = 300;
    private int upstreamRcode = Rcode.NOERROR;
    private Path file;
    private Resolver resolver;

    private final EventLoopClock clock = new EventLoopClock() {
        @Override
        public long nanoTime() {
            return now;
        }

        @Override
        public void after(Duration delay, Runnable task) {
            due.add(new Due(now + delay.toNanos(), scheduled++, task));
        }
    };

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        file = Files.writeString(
                directory.resolve("resolv.conf"),
                "# comment\nnameserver 10.96.0.10\nnameserver " + FIRST + "\nnameserver " + SECOND + " # second\n");
        DnsSettings.Server stub = new DnsSettings.Server(IpAddress.parse(STUB), 53);
        resolver = new Resolver(
                () -> ClusterZoneResolverTest.ZONE,
                new DnsSettings(
                        List.of(),
                        file,
                        Stream.of("corp.example", "lab.cluster.local", "10.in-addr.arpa")
                                .map(domain -> new DnsSettings.StubDomain(domain, stub))
                                .toList(),
                        List.of(new DnsSettings.Host("git.corp.example", IpAddress.parse("198.51.100.7")))),
                address -> address.getAddress().getHostAddress().equals("10.96.0.10"),
                this::exchange,
                clock);
    }

    @Test
    void addresses_come_in_changing_order_and_after_aliases() {
        assertThat(Stream.generate(() ->
                                answer("db.shop.svc.cluster.local", Type.A).get(0))
                        .limit(100)
                        .distinct())
                .hasSize(2);
        assertThat(answer("out.shop.svc.cluster.local", Type.A)).containsExactly("example.org.", FIRST);
    }

    @Test
    void an_upstream_answer_is_cached_for_thirty_seconds_at_most_and_its_ttl_counts_down() {
        assertThat(ttl("a.example")).isEqualTo(30);
        pass(Duration.ofSeconds(20));
        assertThat(ttl("A.Example")).isEqualTo(10);
        assertThat(asked).hasSize(1);

        pass(Duration.ofSeconds(10));
        upstreamTtl = 0;
        assertThat(ttl("a.example")).isEqualTo(5);
        assertThat(asked).hasSize(2);
    }

    @Test
    void denials_and_server_failures_are_cached_and_refusals_are_not() {
        for (int rcode : List.of(Rcode.NXDOMAIN, Rcode.SERVFAIL, Rcode.REFUSED)) {
            upstreamRcode = rcode;
            asked.clear();
            assertThat(ask(rcode + ".example", Type.A).getRcode()).isEqualTo(rcode);
            assertThat(ask(rcode + ".example", Type.A).getRcode()).isEqualTo(rcode);
            assertThat(asked).hasSize(rcode == Rcode.REFUSED ? 2 : 1);
        }
    }

    @Test
    void a_full_cache_drops_what_was_used_least_recently() {
        ReplyCache cache = new ReplyCache(600, () -> 0);
        List<QueryCacheKey> questions = Stream.of("a", "b", "c")
                .map(name -> QueryCacheKey.of(DnsNames.absolute(name), Type.A))
                .toList();
        for (QueryCacheKey question : questions) {
            cache.get(questions.get(0));
            cache.put(question, Reply.authoritative(List.of(), List.of()));
        }

        assertThat(questions).map(question -> cache.get(question).isPresent()).containsExactly(true, false, true);
    }

    @Test
    void a_silent_server_is_skipped_until_it_passes_a_health_check() {
        silent.add(FIRST);
        assertThat(answer("a.example", Type.A)).containsExactly(SECOND);
        pass(Duration.ofSeconds(5));
        assertThat(answer("b.example", Type.A)).containsExactly(SECOND);
        assertThat(asked).containsExactly(FIRST, SECOND, SECOND);

        silent.clear();
        pass(Duration.ofSeconds(2));
        assertThat(answer("c.example", Type.A)).containsExactly(FIRST);
    }

    @Test
    void servers_that_are_all_down_are_still_asked() {
        silent.addAll(List.of(FIRST, SECOND));
        assertThat(ask("a.example", Type.A).getRcode()).isEqualTo(Rcode.SERVFAIL);
        pass(Duration.ofSeconds(10));
        silent.clear();

        assertThat(answer("a.example", Type.A)).containsExactly(FIRST);
    }

    @Test
    void a_server_that_forwards_to_cluster_dns_is_skipped_until_it_stops() {
        looping.add(FIRST);
        ask("a.example", Type.A);
        asked.clear();
        assertThat(answer("b.example", Type.A)).containsExactly(SECOND);
        assertThat(asked).containsExactly(SECOND);

        looping.clear();
        pass(Duration.ofSeconds(30));
        ask("c.example", Type.A);
        assertThat(answer("d.example", Type.A)).containsExactly(FIRST);
    }

    @Test
    void a_change_of_the_file_is_followed_and_ends_the_checks_of_former_servers() throws IOException {
        silent.add(FIRST);
        ask("a.example", Type.A);
        Files.writeString(file, "nameserver " + STUB);
        pass(Duration.ofSeconds(1));

        assertThat(answer("b.example", Type.A)).containsExactly(STUB);
        pass(Duration.ofSeconds(5));
        assertThat(due).isEmpty();
    }

    @Test
    void host_entries_go_before_the_cluster_and_stub_domains_before_upstream_servers() {
        assertThat(answer("git.corp.example", Type.A)).containsExactly("198.51.100.7");
        assertThat(answer("git.corp.example", Type.AAAA)).isEmpty();
        assertThat(answer("7.100.51.198.in-addr.arpa", Type.PTR)).containsExactly("git.corp.example.");
        assertThat(answer("50.0.96.10.in-addr.arpa", Type.PTR)).containsExactly("web.shop.svc.cluster.local.");
        assertThat(asked).isEmpty();

        assertThat(answer("wiki.corp.example", Type.A)).containsExactly(STUB);
        assertThat(answer("x.lab.cluster.local", Type.A)).containsExactly(STUB);
        assertThat(answer("notcorp.example", Type.A)).containsExactly(FIRST);
    }

    @Test
    void queries_for_a_silent_domain_delay_neither_other_domains_nor_other_clients_and_all_get_a_response() {
        silent.add(STUB);
        List<byte[]> responses = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            send(QueryCacheKey.of(DnsNames.absolute(i + ".corp.example"), Type.A), "10.244.0.2", responses::add);
        }
        assertThat(asked).hasSize(16);
        send(QueryCacheKey.of(DnsNames.absolute("other.corp.example"), Type.A), "10.244.0.3", response -> {});
        assertThat(asked).hasSize(17);

        assertThat(answer("a.example", Type.A)).containsExactly(FIRST);
        assertThat(now).isZero();
        pass(Duration.ofSeconds(7));
        assertThat(responses).hasSize(2_000);
    }

    /** A server answers with its own address. */
    private void exchange(
            InetSocketAddress server,
            QueryCacheKey question,
            int udpSize,
            boolean tcp,
            Duration timeout,
            Consumer<UpstreamTransport.Outcome> done) {
        String address = server.getAddress().getHostAddress();
        if (question.type() != Type.NS && question.type() != Type.HINFO) {
            asked.add(address);
        }
        if (silent.contains(address)) {
            clock.after(timeout, () -> done.accept(new UpstreamTransport.Timeout()));
        } else if (looping.contains(address)) {
            clock.after(
                    Duration.ZERO,
                    () -> send(
                            question,
                            address,
                            bytes -> done.accept(new UpstreamTransport.Response(
                                    Query.parse(bytes).orElseThrow()))));
        } else {
            Message response = question.toQuery(1, udpSize);
            response.getHeader().setRcode(upstreamRcode);
            if (upstreamRcode == Rcode.NOERROR) {
                response.addRecord(
                        new ARecord(question.name(), DClass.IN, upstreamTtl, server.getAddress()), Section.ANSWER);
            } else if (upstreamRcode == Rcode.NXDOMAIN) {
                response.addRecord(
                        new SOARecord(Name.root, DClass.IN, upstreamTtl, Name.root, Name.root, 1, 1, 1, 1, 60),
                        Section.AUTHORITY);
            }
            clock.after(Duration.ZERO, () -> done.accept(new UpstreamTransport.Response(response)));
        }
    }

    private void send(QueryCacheKey question, String from, Consumer<byte[]> respond) {
        resolver.answer(
                Query.of(question.toQuery(1, 512).toWire()).orElseThrow(),
                IpAddress.parse(from).toInetAddress(),
                false,
                respond);
    }

    private Message ask(String name, int type) {
        List<byte[]> responses = new ArrayList<>();
        send(QueryCacheKey.of(Name.fromConstantString(name + "."), type), "10.244.0.2", responses::add);
        while (responses.isEmpty()) {
            runNext();
        }
        return Query.parse(responses.get(0)).orElseThrow();
    }

    private List<String> answer(String name, int type) {
        return ask(name, type).getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .toList();
    }

    private long ttl(String name) {
        return ask(name, Type.A).getSection(Section.ANSWER).get(0).getTTL();
    }

    private void pass(Duration time) {
        long end = now + time.toNanos();
        while (!due.isEmpty() && due.element().at() <= end) {
            runNext();
        }
        now = end;
    }

    private void runNext() {
        Due next = due.remove();
        now = next.at();
        next.task().run();
    }
}
