package org.nakhoda.node.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.HTTPGetActionBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.spec.RandomText;

class HttpProbeTest {
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        Map<String, String> moved = Map.of(
                "/old/a", "b?x=1", "/old/b", "/broken", "/away", "http://elsewhere.invalid/", "/circle", "/circle");
        server.createContext("/", exchange -> {
            String location = moved.get(exchange.getRequestURI().getPath());
            if (location != null) {
                exchange.getResponseHeaders().add("Location", location);
            }
            exchange.sendResponseHeaders(location == null ? 500 : 302, 5);
            exchange.getResponseBody().write("moved".getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private HttpProbe.Response get(String path) throws IOException {
        return HttpProbe.get(
                new HttpProbe.Target(false, "127.0.0.1", server.getAddress().getPort(), path, List.of()),
                Duration.ofMinutes(1));
    }

    @Test
    void redirects_on_the_same_host_are_followed_to_the_answer_that_counts() throws IOException {
        assertThat(get("/old/a").status()).isEqualTo(500);
    }

    @Test
    void another_host_is_not_asked() throws IOException {
        assertThat(get("/away"))
                .isEqualTo(new HttpProbe.Response(302, Optional.of("http://elsewhere.invalid/"), "moved"));
    }

    @Test
    void a_circle_is_left() {
        assertThatThrownBy(() -> get("/circle")).hasMessage("stopped after 10 redirects");
    }

    @Test
    void a_path_or_a_header_cannot_add_a_line_to_the_request() throws Exception {
        RandomText.forAll(IllegalArgumentException.class, text -> {
            HttpProbe.Target target = new HttpProbe.Target(
                    false, "pod" + text.next(), 80, text.next(), List.of(Map.entry("X" + text.next(), text.next())));

            List<String> lines = HttpProbe.request(target).lines().toList();

            assertThat(lines).hasSize(7);
            assertThat(lines.get(0)).matches("GET /\\p{Graph}* HTTP/1.1");
        });
    }

    @Test
    void a_pod_without_an_address_is_not_looked_for_on_the_node() {
        HTTPGetAction action = new HTTPGetActionBuilder()
                .withNewPort(server.getAddress().getPort())
                .build();

        assertThatThrownBy(() -> HttpProbe.Target.of(action, new Container(), ""))
                .hasMessage("the pod has no IP address");
    }

    @Test
    void the_timeout_covers_a_response_that_never_pauses_and_never_ends() throws Exception {
        try (ServerSocket slow = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var unused = CompletableFuture.runAsync(() -> {
                try (Socket client = slow.accept()) {
                    while (true) {
                        client.getOutputStream().write('H');
                        LockSupport.parkNanos(2_000_000);
                    }
                } catch (IOException closed) {
                    // The probe has given up.
                }
            });
            HttpProbe.Target target = new HttpProbe.Target(false, "127.0.0.1", slow.getLocalPort(), "/", List.of());

            assertThatThrownBy(() -> HttpProbe.get(target, Duration.ofMillis(200)))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }
}
