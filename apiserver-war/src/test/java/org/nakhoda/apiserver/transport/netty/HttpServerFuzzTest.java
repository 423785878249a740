package org.nakhoda.apiserver.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.ResourceLeakDetector;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.RawHttp2Client;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestHttpServer;

/**
 * Clients that break HTTP in ways that nobody thought of, and then stay without reading or leave, while another one works. The
 * system properties {@code fuzz.rounds} and {@code fuzz.seed} make a longer and another run of it.
 */
class HttpServerFuzzTest {
    private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 400);
    private static final int STAYING = 100;

    private final Random random = new Random(Long.getLong("fuzz.seed", 1));
    private final String configMaps = "/api/v1/namespaces/" + SharedApiServer.namespace() + "/configmaps";
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final ResourceLeakDetector.Level usual = ResourceLeakDetector.getLevel();

    /** Netty tells of buffers that were lost, and the door of what it did not expect. */
    private final Handler listener = new Handler() {
        @Override
        public void publish(LogRecord said) {
            if (said.getLevel().equals(Level.SEVERE)
                    && String.valueOf(said.getLoggerName()).matches("io.netty.*|.*apiserver.(door|http|request).*")) {
                faults.add(said.getMessage() + ": " + said.getThrown());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        Logger.getLogger("").addHandler(listener);
    }

    @AfterEach
    void stopListening() {
        Logger.getLogger("").removeHandler(listener);
        ResourceLeakDetector.setLevel(usual);
    }

    @Test
    @Timeout(900)
    void nothing_hangs_fails_or_is_left_behind() throws Exception {
        SharedApiServer.admin()
                .post(configMaps, "{metadata: {name: large}, data: {a: " + "v".repeat(400_000) + "}}")
                .expect(201);
        TransportLimits.Room room = new TransportLimits.Room(16 << 20, Duration.ofMinutes(5));
        Deque<RawHttp1Client> staying = new ArrayDeque<>();
        try (TestHttpServer door = new TestHttpServer(new TransportLimits(1000, 100_000, 10, room, room, room));
                RawHttp1Client working = door.http1()) {
            for (int round = 0; round < ROUNDS; round++) {
                boolean two = random.nextBoolean();
                RawHttp1Client client = two ? door.http2(random.nextBoolean() ? 0 : 1 << 20).raw : door.http1();
                byte[] bytes = damaged(two ? frames() : requests());
                // it may be held back, or cut off
                SharedApiServer.executor().submit(() -> client.send(bytes));
                staying.add(client);

                assertThat(working.ask("GET", "/version", "").answer())
                        .as("round %d", round)
                        .startsWith("HTTP/1.1 200");
                if (random.nextInt(3) == 0) {
                    staying.removeLast().close();
                } else if (staying.size() > STAYING) {
                    staying.removeFirst().close();
                }
            }
            for (RawHttp1Client client : staying) {
                client.close();
            }
            door.await(load -> load.connections() == 1 && load.requests() == 0);

            // a buffer that was lost is noticed when it was collected and another is asked for
            System.gc();
            assertThat(working.ask("GET", configMaps + "/large", "Connection: close\r\n")
                            .rest())
                    .startsWith("HTTP/1.1 200");
            working.socket.close();
            door.await(new NettyHttpServer.Load(0, 0, 0)::equals);
        }
        assertThat(faults).isEmpty();
    }

    private String any(String... texts) {
        return texts[random.nextInt(texts.length)];
    }

    private String uri() {
        return any(
                configMaps,
                configMaps + "?watch=1",
                configMaps + "/large",
                configMaps + "/none",
                "/version",
                "*",
                "/api/v1/nodes/none/proxy/a",
                "/api/v1/namespaces/none/pods/none/exec");
    }

    private String method() {
        return any("GET", "GET", "GET", "POST", "PUT", "HEAD", "CONNECT");
    }

    private byte[] requests() {
        StringBuilder all = new StringBuilder();
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            String rest = any(
                    "\r\n",
                    "\r\n",
                    "Content-Length: 2\r\n\r\n{}",
                    "Content-Length: 3000000\r\n\r\n{",
                    "Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\n1;a=b\r\n}\r\n0\r\nA: b\r\n\r\n",
                    "Transfer-Encoding: chunked\r\n\r\nffffffffffffffff\r\n",
                    "Expect: 100-continue\r\nContent-Length: 2\r\n\r\n",
                    RawHttp1Client.WEBSOCKET + "\r\n",
                    RawHttp1Client.WEBSOCKET + "\r\n\u0089\u0082\0\0\0\0hi",
                    "Connection: Upgrade\r\nUpgrade: " + any("SPDY/3.1", "h2c", "websocket", "") + "\r\n\r\n");
            all.append(method() + " " + uri() + any(" HTTP/1.1", " HTTP/1.1", " HTTP/1.0") + "\r\n"
                    + RawHttp1Client.AUTHORIZED + rest);
        }
        return all.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private byte[] frames() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int stream = 1, last = 2 + random.nextInt(30); stream < last; stream += 2) {
            byte[] head = RawHttp2Client.block(
                    method(), uri(), any("x", "x", "content-length", "expect"), any("0", "9", "100-continue"));
            all.writeBytes(RawHttp2Client.frame(
                    RawHttp2Client.HEADERS, RawHttp2Client.END_HEADERS | random.nextInt(2), stream, head));
            all.writeBytes(
                    switch (random.nextInt(12)) {
                        case 0, 1 ->
                            RawHttp2Client.frame(
                                    RawHttp2Client.DATA, random.nextInt(2), stream, noise(random.nextInt(16_000)));
                        case 2, 3 -> RawHttp2Client.frame(RawHttp2Client.RESET, 0, stream, noise(4));
                        case 4 -> RawHttp2Client.frame(RawHttp2Client.PING, 0, 0, noise(8));
                        case 5 ->
                            RawHttp2Client.frame(
                                    random.nextInt(12),
                                    random.nextInt(64),
                                    random.nextInt(stream + 1),
                                    noise(random.nextInt(9)));
                        default -> new byte[0];
                    });
        }
        return all.toByteArray();
    }

    private byte[] noise(int length) {
        byte[] noise = new byte[length];
        random.nextBytes(noise);
        return noise;
    }

    /** Cut off, with noise in the place of a part, with a part that hardly ends, or as it is. */
    private byte[] damaged(byte[] bytes) {
        // most of a request is its token
        int near = random.nextInt(Math.min(120, bytes.length));
        int from = List.of(near, bytes.length - 1 - near, random.nextInt(bytes.length))
                .get(random.nextInt(3));
        int to = Math.min(bytes.length, from + 1 + random.nextInt(20));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, from);
        switch (random.nextInt(6)) {
            case 0 -> to = bytes.length;
            case 1, 2 -> out.writeBytes(noise(to - from));
            case 3 -> {
                for (int size = random.nextInt(400_000); out.size() < size; ) {
                    out.write(bytes, from, to - from);
                }
            }
            default -> to = from;
        }
        out.write(bytes, to, bytes.length - to);
        return out.toByteArray();
    }
}
