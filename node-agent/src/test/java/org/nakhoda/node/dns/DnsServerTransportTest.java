package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nakhoda.config.settings.FreePorts;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** The DNS server's handling of UDP and TCP: truncation, EDNS, malformed messages and connection limits. */
class DnsServerTransportTest extends DnsServerTestBase {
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
}
