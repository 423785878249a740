package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.config.settings.DnsSettings;
import org.nakhoda.config.settings.FreePorts;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** The server asked over real sockets by a real resolver. */
class DnsServerTest {
    private final List<Service> services = new ArrayList<>();
    private final List<EndpointSlice> slices = new ArrayList<>();
    private final int port = FreePorts.on("127.0.0.1");
    private final AtomicReference<Zone> zone = new AtomicReference<>();
    private DnsServer server;
    private DnsServer outside;

    @BeforeEach
    void start() throws IOException {
        services.add(service("web", "10.96.0.50"));
        services.add(service("db", "None"));
        slices.add(new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("db-1")
                .addToLabels("kubernetes.io/service-name", "db")
                .endMetadata()
                .withAddressType("IPv4")
                .addNewPort()
                .withName("sql")
                .withProtocol("TCP")
                .withPort(5432)
                .endPort()
                .addNewEndpoint()
                .withAddresses("10.244.0.7")
                .withHostname("db-0")
                .endEndpoint()
                .addNewEndpoint()
                .withAddresses("10.244.0.8")
                .endEndpoint()
                .addNewEndpoint()
                .withAddresses("10.244.0.9")
                .withNewConditions()
                .withReady(false)
                .endConditions()
                .endEndpoint()
                .build());
        publish();
        server = listenAt(port);
    }

    /** A server of another domain, which one with the cluster's asks as a host's name server would be. */
    private DnsServer withOutside(int clusterPort) throws IOException {
        int outsidePort = FreePorts.on("127.0.0.1");
        Service many = service("many", "None");
        EndpointSliceBuilder slice = new EndpointSliceBuilder(slices.get(0)).withEndpoints();
        for (int i = 1; i <= 200; i++) {
            slice.addNewEndpoint().withAddresses("192.0.2." + i).endEndpoint();
        }
        slice.editMetadata().addToLabels("kubernetes.io/service-name", "many").endMetadata();
        outside = listenAt(
                outsidePort,
                new AtomicReference<>(zoneOf(new ZoneSource(
                        "example.org",
                        () -> List.of(many, service("one", "192.0.2.77")),
                        () -> List.of(slice.build()),
                        () -> Set.of("shop")))));
        return listenAt(clusterPort, zone, outsidePort);
    }

    private void publish() {
        zone.set(zoneOf(new ZoneSource("cluster.local", () -> services, () -> slices, () -> Set.of("shop"))));
    }

    static Zone zoneOf(ZoneSource source) {
        return source.snapshot(List.of(), 1, source.content()).zone();
    }

    private DnsServer listenAt(int port) throws IOException {
        return listenAt(port, zone);
    }

    private static DnsServer listenAt(int port, AtomicReference<Zone> zone, int... upstreamPorts) throws IOException {
        List<DnsSettings.Server> upstreams = Arrays.stream(upstreamPorts)
                .mapToObj(one -> new DnsSettings.Server(IpAddress.parse("127.0.0.1"), one))
                .toList();
        DnsServer started =
                new DnsServer(zone::get, new DnsSettings(upstreams, Path.of("/nonexistent"), List.of(), List.of()));
        try {
            started.listenAt(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        } catch (IOException e) {
            started.close();
            throw e;
        }
        return started;
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        if (outside != null) {
            outside.close();
        }
    }

    @Test
    void a_service_has_its_cluster_address_over_udp_and_tcp() throws IOException {
        assertThat(ask("web.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.50");
        assertThat(ask("web.shop.svc.cluster.local.", Type.A, true)).containsExactly("10.96.0.50");
    }

    @Test
    void names_are_looked_up_whatever_their_case() throws IOException {
        assertThat(ask("WEB.Shop.svc.Cluster.Local.", Type.A, false)).containsExactly("10.96.0.50");
    }

    @Test
    void a_headless_service_has_the_addresses_of_its_ready_endpoints() throws IOException {
        assertThat(ask("db.shop.svc.cluster.local.", Type.A, false))
                .containsExactlyInAnyOrder("10.244.0.7", "10.244.0.8");
        assertThat(ask("db-0.db.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.244.0.7");
    }

    @Test
    void named_ports_have_service_records() throws IOException {
        assertThat(ask("_http._tcp.web.shop.svc.cluster.local.", Type.SRV, false))
                .containsExactly("0 100 80 web.shop.svc.cluster.local.");
        assertThat(ask("_sql._tcp.db.shop.svc.cluster.local.", Type.SRV, false))
                .containsExactlyInAnyOrder(
                        "0 50 5432 db-0.db.shop.svc.cluster.local.", "0 50 5432 10-244-0-8.db.shop.svc.cluster.local.");
    }

    @Test
    void an_address_leads_back_to_its_name() throws IOException {
        assertThat(ask("50.0.96.10.in-addr.arpa.", Type.PTR, false)).containsExactly("web.shop.svc.cluster.local.");
    }

    @Test
    void a_pod_address_is_a_name_in_a_namespace_that_exists() throws IOException {
        assertThat(ask("10-244-0-7.shop.pod.cluster.local.", Type.A, false)).containsExactly("10.244.0.7");
        assertThat(send("10-244-0-7.nowhere.pod.cluster.local.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void ipv6_addresses_are_found_and_lead_back_as_those_of_ipv4() throws IOException {
        services.get(0).getSpec().setClusterIPs(List.of("10.96.0.50", "fd00:96::50"));
        slices.add(new EndpointSliceBuilder(slices.get(0))
                .withAddressType("IPv6")
                .withEndpoints()
                .addNewEndpoint()
                .withAddresses("fd00:10:244::7")
                .withHostname("db-0")
                .endEndpoint()
                .build());
        publish();

        assertThat(ask("web.shop.svc.cluster.local.", Type.AAAA, false)).containsExactly("fd00:96:0:0:0:0:0:50");
        assertThat(ask("db.shop.svc.cluster.local.", Type.AAAA, false)).containsExactly("fd00:10:244:0:0:0:0:7");
        assertThat(ask("db-0.db.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.244.0.7");
        assertThat(ask("db-0.db.shop.svc.cluster.local.", Type.AAAA, false)).containsExactly("fd00:10:244:0:0:0:0:7");
        assertThat(ask(ReverseMap.fromAddress("fd00:96::50").toString(), Type.PTR, false))
                .containsExactly("web.shop.svc.cluster.local.");
        assertThat(ask(ReverseMap.fromAddress("fd00:10:244::7").toString(), Type.PTR, false))
                .containsExactly("db-0.db.shop.svc.cluster.local.");
        assertThat(ask("fd00-10-244--7.shop.pod.cluster.local.", Type.AAAA, false))
                .containsExactly("fd00:10:244:0:0:0:0:7");
        assertThat(ask("fd00-99--7.shop.pod.cluster.local.", Type.AAAA, false)).containsExactly("fd00:99:0:0:0:0:0:7");
    }

    @Test
    void what_exists_without_such_a_record_is_empty_and_what_does_not_exist_says_so() throws IOException {
        Message empty = send("web.shop.svc.cluster.local.", Type.AAAA, false);
        Message branch = send("shop.svc.cluster.local.", Type.A, false);
        Message missing = send("nobody.shop.svc.cluster.local.", Type.A, false);

        assertThat(empty.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(empty.getSection(Section.ANSWER)).isEmpty();
        assertThat(empty.getSection(Section.AUTHORITY)).hasSize(1);
        assertThat(branch.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(missing.getRcode()).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void a_change_is_seen_by_the_next_query() throws IOException {
        assertThat(send("late.shop.svc.cluster.local.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);

        services.add(service("late", "10.96.0.60"));
        publish();

        assertThat(ask("late.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.60");
    }

    @Test
    void without_a_name_server_foreign_names_fail_and_cluster_names_do_not() throws IOException {
        assertThat(send("example.org.", Type.A, false).getRcode()).isEqualTo(Rcode.SERVFAIL);
        assertThat(ask("web.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.50");
    }

    @Test
    void a_name_outside_that_a_service_stands_for_comes_with_its_addresses() throws IOException {
        Service alias = service("alias", null);
        alias.getSpec().setType("ExternalName");
        alias.getSpec().setExternalName("one.shop.svc.example.org");
        Service twice = service("twice", null);
        twice.getSpec().setType("ExternalName");
        twice.getSpec().setExternalName("alias.shop.svc.cluster.local");
        Service lost = service("lost", null);
        lost.getSpec().setType("ExternalName");
        lost.getSpec().setExternalName("nobody.example.org");
        services.addAll(List.of(alias, twice, lost));
        publish();
        server.close();
        server = withOutside(port);

        assertThat(ask("alias.shop.svc.cluster.local.", Type.A, false))
                .containsExactly("one.shop.svc.example.org.", "192.0.2.77");
        assertThat(ask("twice.shop.svc.cluster.local.", Type.A, true))
                .containsExactly("alias.shop.svc.cluster.local.", "one.shop.svc.example.org.", "192.0.2.77");
        assertThat(ask("alias.shop.svc.cluster.local.", Type.CNAME, false))
                .containsExactly("one.shop.svc.example.org.");
        assertThat(ask("lost.shop.svc.cluster.local.", Type.A, false)).containsExactly("nobody.example.org.");
    }

    @Test
    void large_answers_from_outside_come_whole_over_tcp() throws IOException {
        server.close();
        server = withOutside(port);

        byte[] query = Message.newQuery(
                        Record.newRecord(Name.fromString("many.shop.svc.example.org."), Type.A, DClass.IN))
                .toWire();
        Message first = new Message(exchange(query));

        assertThat(first.getHeader().getFlag(Flags.TC)).isTrue();
        assertThat(first.getSection(Section.ANSWER)).as("those that fit").hasSize(29);
        assertThat(ask("many.shop.svc.example.org.", Type.A, true)).hasSize(200);
    }

    @Test
    void who_asks_with_extensions_is_answered_with_them() throws IOException {
        Message query =
                Message.newQuery(Record.newRecord(Name.fromString("web.shop.svc.cluster.local."), Type.A, DClass.IN));
        assertThat(new Message(exchange(query.toWire())).getOPT()).isNull();

        query.addRecord(new OPTRecord(4096, 0, 0), Section.ADDITIONAL);
        Message answer = new Message(exchange(query.toWire()));
        assertThat(answer.getOPT()).isNotNull();
        assertThat(answer.getSection(Section.ANSWER)).hasSize(1);

        query.removeRecord(query.getOPT(), Section.ADDITIONAL);
        query.addRecord(new OPTRecord(4096, 0, 1), Section.ADDITIONAL);
        assertThat(new Message(exchange(query.toWire())).getRcode()).isEqualTo(Rcode.BADVERS);
    }

    @Test
    void one_that_was_kept_out_by_another_server_listens_as_soon_as_that_is_gone() throws IOException {
        int wanted = FreePorts.on("127.0.0.1");
        try (ServerSocket other = new ServerSocket(wanted, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> listenAt(wanted)).hasMessageContaining("cannot listen on 127.0.0.1:" + wanted);
        }

        try (DnsServer late = listenAt(wanted)) {
            assertThat(late).isNotNull();
        }
    }

    @Test
    void a_name_with_a_malformed_address_is_nobodys() throws IOException {
        for (String name : List.of("10-244-0-01", "10-244-0-", "10-244-0-256", "10-244-0", "010-244-0-1")) {
            assertThat(send(name + ".shop.pod.cluster.local.", Type.A, false).getRcode())
                    .as(name)
                    .isEqualTo(Rcode.NXDOMAIN);
        }
    }

    @Test
    void what_dns_cannot_hold_costs_no_other_records() throws IOException {
        String longest = "p".repeat(63);
        Service ported = service("ported", "10.96.0.61");
        ported.getSpec().getPorts().get(0).setName(longest);
        Service external = service("external", null);
        external.getSpec().setType("ExternalName");
        external.getSpec().setExternalName("x".repeat(64) + ".example.org");
        services.addAll(List.of(ported, external, service("broken", "10.96.0"), service("after", "10.96.0.62")));
        publish();

        assertThat(ask("ported.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.61");
        assertThat(ask("after.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.62");
        assertThat(ask("_http._tcp.after.shop.svc.cluster.local.", Type.SRV, false))
                .hasSize(1);
        assertThat(send("external.shop.svc.cluster.local.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void what_is_no_query_is_told_so_and_the_server_goes_on() throws IOException {
        byte[] update = {0, 7, 0x28, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 1, 0, 1, (byte) 0x80, 0, 0, 0, 0, 0};
        byte[] cutOff = {0, 8, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 3, 'w', 'e'};

        assertThat(new Message(exchange(update)).getRcode()).isEqualTo(Rcode.NOTIMP);
        assertThat(new Message(exchange(cutOff)).getRcode()).isEqualTo(Rcode.FORMERR);
        assertThat(ask("web.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.50");
    }

    @Test
    void one_client_cannot_hold_all_tcp_connections() throws IOException {
        List<Socket> held = new ArrayList<>();
        try {
            for (int i = 0; i < 40; i++) {
                held.add(new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName("127.0.0.2"), 0));
            }

            assertThat(ask("web.shop.svc.cluster.local.", Type.A, true)).containsExactly("10.96.0.50");
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }
    }

    @Test
    void a_thousand_tcp_clients_that_wait_for_a_silent_upstream_cost_no_threads_and_block_nobody() throws IOException {
        List<Socket> held = new ArrayList<>();
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            server.close();
            server = listenAt(port, zone, silent.getLocalPort());
            for (int i = 0; i < 1_000; i++) {
                Socket socket = connect("127.0.0." + (2 + i / 32));
                held.add(socket);
                write(socket, "web.shop.svc.cluster.local.");
                assertThat(read(socket).getSection(Section.ANSWER)).hasSize(1);
                write(socket, "name" + i + ".example.org.");
            }

            assertThat(ask("web.shop.svc.cluster.local.", Type.A, true)).containsExactly("10.96.0.50");
            assertThat(ask("web.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.50");
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().startsWith("dns"))
                    .hasSizeLessThan(5);
            try (Socket oneTooMany = connect("127.0.0.2")) {
                assertThat(oneTooMany.getInputStream().read()).isEqualTo(-1);
            }
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }
    }

    @Test
    void pipelined_queries_are_answered_in_order_after_the_client_has_ended_its_output() throws IOException {
        server.close();
        server = withOutside(port);
        List<String> names =
                List.of("one.shop.svc.example.org.", "web.shop.svc.cluster.local.", "many.shop.svc.example.org.");
        try (Socket socket = connect("127.0.0.1")) {
            for (String name : names) {
                write(socket, name);
            }
            socket.shutdownOutput();

            for (String name : names) {
                assertThat(read(socket).getSection(Section.ANSWER).get(0).getName())
                        .hasToString(name);
            }
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void an_upstream_server_whose_port_is_closed_is_passed_over() throws IOException {
        int second = FreePorts.on("127.0.0.1");
        server.close();
        server = withOutside(second);
        try (DnsServer front = listenAt(port, zone, FreePorts.on("127.0.0.1"), second)) {
            assertThat(ask("one.shop.svc.example.org.", Type.A, false)).containsExactly("192.0.2.77");
        }
    }

    private Socket connect(String from) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName(from), 0);
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static void write(Socket socket, String name) throws IOException {
        byte[] query = Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN))
                .toWire();
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeShort(query.length);
        out.write(query);
        out.flush();
    }

    private static Message read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return new Message(in.readNBytes(in.readUnsignedShort()));
    }

    @Test
    void no_message_ends_the_server() throws IOException {
        byte[] good = Message.newQuery(
                        Record.newRecord(Name.fromString("10-244-0-7.shop.pod.cluster.local."), Type.A, DClass.IN))
                .toWire();
        Random random = new Random(53);
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(InetAddress.getLoopbackAddress(), port);
            for (int i = 0; i < 5_000; i++) {
                byte[] bytes = Arrays.copyOf(good, 1 + random.nextInt(good.length + 8));
                for (int change = random.nextInt(4); change >= 0; change--) {
                    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                }
                socket.send(new DatagramPacket(bytes, bytes.length));
                if (i % 50 == 0) {
                    exchange(good); // or the kernel would drop what the server has no time for, and the last query with
                    // it
                }
            }
        }

        assertThat(ask("web.shop.svc.cluster.local.", Type.A, false)).containsExactly("10.96.0.50");
    }

    private byte[] exchange(byte[] message) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout(60_000);
            socket.connect(InetAddress.getLoopbackAddress(), port);
            socket.send(new DatagramPacket(message, message.length));
            DatagramPacket answer = new DatagramPacket(new byte[512], 512);
            socket.receive(answer);
            return Arrays.copyOf(answer.getData(), answer.getLength());
        }
    }

    private List<String> ask(String name, int type, boolean tcp) throws IOException {
        return send(name, type, tcp).getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .toList();
    }

    private Message send(String name, int type, boolean tcp) throws IOException {
        SimpleResolver resolver = new SimpleResolver(InetAddress.getLoopbackAddress());
        resolver.setPort(port);
        resolver.setTCP(tcp);
        resolver.setTimeout(Duration.ofMinutes(1));
        return resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
    }

    private static Service service(String name, String clusterIp) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withClusterIP(clusterIp)
                .addNewPort()
                .withName("http")
                .withProtocol("TCP")
                .withPort(80)
                .endPort()
                .endSpec()
                .build();
    }
}
