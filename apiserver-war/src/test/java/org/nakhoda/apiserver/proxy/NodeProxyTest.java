package org.nakhoda.apiserver.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nakhoda.apiserver.testing.ProxiedNodes;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.RawHttp2Client;

/** Requests on their way through the API's port to a real server: nodes, for those may be on this machine. */
@Timeout(120)
class NodeProxyTest {
    private static final String ECHO = "/api/v1/nodes/echo/proxy";
    private static final String WEB = "/api/v1/nodes/web/proxy";
    /** Eight times what the API itself takes. */
    private static final int HUGE = 24 << 20;

    private final CountDownLatch seen = new CountDownLatch(1);

    private ProxiedNodes nodes;

    @BeforeEach
    void begin() throws Exception {
        nodes = new ProxiedNodes();
        nodes.web.createContext("/", this::serve);
    }

    @AfterEach
    void end() throws IOException {
        seen.countDown();
        nodes.close();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            switch (exchange.getRequestURI().getPath()) {
                case "/size" -> {
                    long size = 0;
                    byte[] piece = new byte[65_536];
                    InputStream in = exchange.getRequestBody();
                    for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
                        size += count;
                    }
                    answer(exchange, Long.toString(size));
                }
                case "/broken" -> {
                    exchange.sendResponseHeaders(200, 100);
                    exchange.getResponseBody().write(new byte[10]);
                    exchange.getResponseBody().flush();
                }
                case "/silent" -> seen.await();
                case "/slow" -> {
                    exchange.getResponseHeaders().add("Set-Cookie", "a=1");
                    exchange.getResponseHeaders().add("Set-Cookie", "b=2");
                    exchange.sendResponseHeaders(200, 0);
                    OutputStream out = exchange.getResponseBody();
                    out.write("first".getBytes(StandardCharsets.US_ASCII));
                    out.flush();
                    seen.await(60, TimeUnit.SECONDS);
                    out.write("second".getBytes(StandardCharsets.US_ASCII));
                }
                default ->
                    answer(
                            exchange,
                            exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                                    + exchange.getRequestHeaders().getFirst("X-Forwarded-For") + " "
                                    + exchange.getRequestHeaders().getFirst("X-Forwarded-Uri"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpExchange exchange, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain");
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length));
            exchange.sendResponseHeaders(200, -1);
            return;
        }
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    @Test
    void a_web_socket_is_carried_to_the_server() throws Exception {
        try (RawHttp1Client client = nodes.door.http1()) {
            client.ask("GET", ECHO + "/ws/?room=1", RawHttp1Client.WEBSOCKET + "X-Mine: yes\r\n");

            assertThat(client.head()).startsWith("HTTP/1.1 101").contains("Upgrade: SPDY/3.1");
            assertThat(nodes.agent.requests.poll(10, TimeUnit.SECONDS))
                    .startsWith("GET /ws/?room=1 HTTP/1.1\r\n")
                    .containsIgnoringCase("Upgrade: websocket\r\n")
                    .containsIgnoringCase("Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n")
                    .containsIgnoringCase("X-Mine: yes\r\n")
                    .containsIgnoringCase("X-Forwarded-For: 127.0.0.1\r\n")
                    .containsIgnoringCase("X-Forwarded-Uri: " + ECHO + "/ws/\r\n")
                    .doesNotContainIgnoringCase("Authorization");
            assertThat(client.send("hello").read(5)).isEqualTo("hello");
        }
        assertThat(nodes.agent.endings.poll(30, TimeUnit.SECONDS)).isEqualTo("client");
    }

    @Test
    void whoever_is_unknown_gets_no_upgrade_and_a_server_that_does_not_switch_says_so() throws Exception {
        try (RawHttp1Client client = nodes.door.http1()) {
            assertThat(client.send("GET " + ECHO + "/ws HTTP/1.1\r\n" + RawHttp1Client.WEBSOCKET + "\r\n")
                            .answer())
                    .startsWith("HTTP/1.1 401");
            assertThat(client.ask("GET", WEB + "/ws", RawHttp1Client.WEBSOCKET).answer())
                    .startsWith("HTTP/1.1 500");
        }
    }

    @Test
    void a_server_that_never_answers_keeps_no_worker_from_the_api_nor_any_once_its_clients_have_left()
            throws Exception {
        try (RawHttp2Client client = nodes.door.http2(1000)) {
            List<Integer> streams = new ArrayList<>();
            for (int i = 0; i < 70; i++) {
                streams.add(client.ask("GET", WEB + "/silent"));
            }
            assertThat(client.outcome(client.ask("GET", "/version"))).isEqualTo("200");

            for (int stream : streams) {
                client.reset(stream);
            }

            assertThat(client.outcome(client.ask("GET", WEB + "/x"))).isEqualTo("200");
        }
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void an_answer_that_breaks_off_does_so_for_the_client_too(HttpClient.Version version) throws Exception {
        HttpClient client = nodes.door.client(version);

        assertThatThrownBy(() -> client.send(request(WEB + "/broken").build(), BodyHandlers.ofString()))
                .isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void a_body_is_passed_on_as_it_comes_however_long_it_is(HttpClient.Version version) throws Exception {
        HttpClient client = nodes.door.client(version);
        HttpRequest.BodyPublisher pieces = BodyPublishers.ofInputStream(() -> new Zeros(HUGE));
        for (HttpRequest.BodyPublisher body : List.of(pieces, BodyPublishers.fromPublisher(pieces, HUGE))) {
            HttpResponse<String> answer =
                    client.send(request(WEB + "/size").POST(body).build(), BodyHandlers.ofString());

            assertThat(answer.body()).isEqualTo(Integer.toString(HUGE));
        }
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void an_answer_is_passed_back_as_it_comes_with_each_of_its_headers(HttpClient.Version version) throws Exception {
        HttpClient client = nodes.door.client(version);

        HttpResponse<InputStream> answer =
                client.send(request(WEB + "/slow").POST(BodyPublishers.noBody()).build(), BodyHandlers.ofInputStream());

        assertThat(answer.headers().allValues("Set-Cookie")).containsExactly("a=1", "b=2");
        assertThat(new String(answer.body().readNBytes(5), StandardCharsets.US_ASCII))
                .isEqualTo("first");
        seen.countDown();
        assertThat(new String(answer.body().readAllBytes(), StandardCharsets.US_ASCII))
                .isEqualTo("second");
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void every_method_and_the_path_arrive_as_they_were_sent(HttpClient.Version version) throws Exception {
        HttpClient client = nodes.door.client(version);
        for (String method : List.of("GET", "PUT", "PATCH", "DELETE", "OPTIONS")) {
            String body = client.send(
                            request(WEB + "/a//b/%20c/./x/?q=1&q=%2F")
                                    .method(method, BodyPublishers.noBody())
                                    .build(),
                            BodyHandlers.ofString())
                    .body();
            assertThat(body).isEqualTo(method + " /a//b/%20c/./x/?q=1&q=%2F 127.0.0.1 " + WEB + "/a//b/%20c/./x/");
        }
        HttpResponse<String> head = client.send(
                request(WEB + "/x").method("HEAD", BodyPublishers.noBody()).build(), BodyHandlers.ofString());
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.headers().firstValueAsLong("Content-Length").orElse(-1)).isPositive();
    }

    private HttpRequest.Builder request(String path) {
        return nodes.door.request(path);
    }

    /** So many zeros, made as they are read. */
    private static final class Zeros extends InputStream {
        private long left;

        Zeros(long count) {
            left = count;
        }

        @Override
        public int read() {
            return left-- > 0 ? 0 : -1;
        }

        @Override
        public int read(byte[] bytes, int from, int length) {
            if (left <= 0) {
                return -1;
            }
            int count = (int) Math.min(length, left);
            left -= count;
            return count;
        }
    }
}
