package org.nakhoda.apiserver.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.RawHttp2Client;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestHttpServer;
import org.nakhoda.apiserver.transport.netty.TransportLimits.Room;

/** What clients are told past the limits of the API's port, and that others are served meanwhile. */
@Timeout(120)
class TransportLimitsTest {
    private static final Room SMALL = new Room(8 << 20, Duration.ofHours(1));
    private static final Room WIDE = new Room(1 << 30, Duration.ofHours(1));
    private static final Room IMPATIENT = new Room(1 << 30, Duration.ofMillis(500));
    private static final String JSON = "Content-Type: application/json\r\n";

    private final String configMaps = "/api/v1/namespaces/" + SharedApiServer.namespace() + "/configmaps";
    private TestHttpServer door;

    private void open(Room idle, Room arriving, Room unread) throws Exception {
        door = new TestHttpServer(new TransportLimits(1000, 10_000, 10, idle, arriving, unread));
    }

    @AfterEach
    void nothingIsLeft() throws InterruptedException {
        door.await(new NettyHttpServer.Load(0, 0, 0)::equals);
        door.close();
    }

    private String answer(String request) throws IOException {
        try (RawHttp1Client client = door.http1()) {
            return client.send(request).answer();
        }
    }

    private void othersAreServed() throws IOException {
        assertThat(answer(RawHttp1Client.request("POST", configMaps, JSON + "Content-Length: 2\r\n") + "{}"))
                .startsWith("HTTP/1.1 422");
    }

    @Test
    void heads_that_are_too_large_or_none_are_refused_with_a_status() throws Exception {
        door = new TestHttpServer();
        String large = "v".repeat(250_000);
        String larger = "v".repeat(270_000);

        assertThat(answer(RawHttp1Client.request("GET", "/version?" + large, "X: " + large + "\r\n")))
                .startsWith("HTTP/1.1 200");
        assertThat(answer(RawHttp1Client.request("GET", "/version?" + larger, "")))
                .startsWith("HTTP/1.1 414")
                .contains("262144 bytes");
        assertThat(answer(RawHttp1Client.request("GET", "/version", "X: " + larger + "\r\n")))
                .startsWith("HTTP/1.1 431")
                .contains("262144 bytes");
        assertThat(answer(RawHttp1Client.request("GET", "/version", "X: v\r\n".repeat(2001))))
                .startsWith("HTTP/1.1 431");
        for (String header : List.of(
                "Content-Length: -1",
                "Content-Length: 1\r\nContent-Length: 2",
                "Transfer-Encoding: gzip",
                "no colon",
                "A b: c")) {
            assertThat(answer(RawHttp1Client.request("POST", configMaps, header + "\r\n")))
                    .as(header)
                    .startsWith("HTTP/1.1 400")
                    .contains("\"Status\"");
        }
        try (RawHttp2Client client = door.http2(1000)) {
            assertThat(client.outcome(client.ask("GET", "/version", "x", larger)))
                    .isEqualTo("431");
            assertThat(client.outcome(client.ask("GET", "/version", "x", "a\r\nb: c")))
                    .isEqualTo("reset PROTOCOL_ERROR");
            assertThat(client.outcome(client.ask("GET", "/version", "connection", "upgrade", "upgrade", "websocket")))
                    .isEqualTo("reset PROTOCOL_ERROR");
            assertThat(client.outcome(client.ask("GET", "/version", "x", large)))
                    .isEqualTo("200");
        }
    }

    @Test
    void a_connection_has_a_thousand_streams_and_may_end_them_all_at_once() throws Exception {
        door = new TestHttpServer();
        try (RawHttp2Client client = door.http2(1000)) {
            for (int i = 0; i < 1000; i++) {
                client.ask("POST", configMaps);
            }
            assertThat(client.outcome(client.ask("GET", "/version"))).isEqualTo("reset REFUSED_STREAM");

            for (int i = 0; i < 1000; i++) {
                client.reset(2 * i + 1);
            }

            assertThat(client.outcome(client.ask("GET", "/version"))).isEqualTo("200");
        }
    }

    @Test
    void resets_without_end_end_the_connection() throws Exception {
        door = new TestHttpServer();
        try (RawHttp2Client client = door.http2(1000)) {
            // POST https / out of HPACK's static table
            byte[] head = {(byte) 0x83, (byte) 0x87, (byte) 0x84};

            assertThatThrownBy(() -> {
                        for (int stream = 1; stream < 4_000_000; stream += 2) {
                            client.send(RawHttp2Client.HEADERS, RawHttp2Client.END_HEADERS, stream, head);
                            client.reset(stream);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
        othersAreServed();
    }

    @Test
    void pings_whose_acknowledgements_are_never_read_end_the_connection() throws Exception {
        floodEndsTheConnection(stream -> RawHttp2Client.frame(RawHttp2Client.PING, 0, 0, new byte[8]));
    }

    @Test
    void invalid_requests_that_the_server_has_to_reset_end_the_connection() throws Exception {
        // GET https without a path, out of HPACK's static table
        byte[] head = {(byte) 0x82, (byte) 0x87};
        floodEndsTheConnection(
                stream -> RawHttp2Client.frame(RawHttp2Client.HEADERS, RawHttp2Client.END_HEADERS, stream, head));
    }

    private void floodEndsTheConnection(IntFunction<byte[]> frameOfStream) throws Exception {
        door = new TestHttpServer();
        try (RawHttp2Client client = door.http2(1000)) {
            assertThatThrownBy(() -> {
                        OutputStream out = new BufferedOutputStream(client.raw.socket.getOutputStream());
                        for (int stream = 1; stream < 8_000_000; stream += 2) {
                            out.write(frameOfStream.apply(stream));
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
        othersAreServed();
    }

    @Test
    void half_bodies_make_room_for_whole_ones() throws Exception {
        open(WIDE, SMALL, WIDE);
        try (RawHttp2Client client = door.http2(1000)) {
            for (int i = 0; i < 500; i++) {
                client.send(
                        RawHttp2Client.DATA, 0, client.ask("POST", configMaps), new byte[RawHttp2Client.LARGEST_FRAME]);
            }

            assertThat(client.outcome(1)).isEqualTo("429");
            othersAreServed();
            assertThat(door.load().bytes()).isLessThan(SMALL.bytes() + SMALL.bytes() / 10);
        }
    }

    @Test
    void lists_that_nobody_reads_keep_no_worker_from_others() throws Exception {
        open(WIDE, WIDE, WIDE);
        SharedApiServer.admin()
                .post(configMaps, "{metadata: {name: a}, data: {a: " + "v".repeat(600_000) + "}}")
                .expect(201);
        try (RawHttp2Client client = door.http2(0)) {
            for (int i = 0; i < 150; i++) {
                assertThat(client.outcome(client.ask("GET", configMaps))).isEqualTo("200");
            }

            othersAreServed();
        }
    }

    @Test
    void answers_that_nobody_reads_make_room_for_others() throws Exception {
        open(WIDE, WIDE, SMALL);
        SharedApiServer.admin()
                .post(configMaps, "{metadata: {name: a}, data: {a: " + "v".repeat(600_000) + "}}")
                .expect(201);
        try (RawHttp2Client client = door.http2(0)) {
            assertThat(client.outcome(client.ask("GET", configMaps))).isEqualTo("200");
            door.await(load -> load.bytes() > 100_000);
            for (int i = 0; i < 40; i++) {
                client.ask("GET", configMaps + (i % 2 == 0 ? "" : "?watch=1"));
            }

            assertThat(client.outcome(1)).isEqualTo("reset INTERNAL_ERROR");
            othersAreServed();
            assertThat(door.load().bytes()).isLessThan(SMALL.bytes() + SMALL.bytes() / 10);
        }
    }

    @Test
    void half_a_request_is_not_waited_for_without_end_but_a_watch_that_pings_stays() throws Exception {
        open(WIDE, IMPATIENT, WIDE);
        try (RawHttp2Client watcher = door.http2(1000);
                RawHttp1Client head = door.http1();
                RawHttp1Client body = door.http1();
                RawHttp2Client frames = door.http2(1000)) {
            assertThat(watcher.outcome(watcher.ask("GET", configMaps + "?watch=1")))
                    .isEqualTo("200");
            watcher.send(RawHttp2Client.PING, 0, 0, new byte[8]);
            head.send("GET /version HTTP/1.1\r\nHo");
            frames.send(RawHttp2Client.HEADERS, 0, 1, RawHttp2Client.block("GET", "/version"));

            assertThat(head.rest()).isEmpty();
            frames.raw.rest();
            assertThat(body.ask("POST", configMaps, "Content-Length: 9\r\n")
                            .send("{")
                            .rest())
                    .startsWith("HTTP/1.1 429");
            assertThat(watcher.outcome(watcher.ask("GET", "/version"))).isEqualTo("200");
        }
    }

    @Test
    void an_idle_connection_is_ended_in_good_order() throws Exception {
        open(new Room(WIDE.bytes(), Duration.ofSeconds(3)), WIDE, WIDE);
        try (RawHttp2Client client = door.http2(1000)) {
            assertThat(client.outcome(0)).isEqualTo("goaway NO_ERROR");
        }
    }

    @Test
    void requests_and_connections_are_counted() throws Exception {
        door = new TestHttpServer(new TransportLimits(1, 1, 1, WIDE, WIDE, WIDE));
        try (RawHttp2Client client = door.http2(1000)) {
            assertThat(client.outcome(client.ask("GET", configMaps + "?watch=1")))
                    .isEqualTo("200");

            assertThat(client.outcome(client.ask("GET", "/version"))).isEqualTo("429");
            assertThatThrownBy(door::http1).isInstanceOf(IOException.class);
        }
    }
}
