package org.nakhoda.node.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpCheckTest {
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
            exchange.sendResponseHeaders(location == null ? 500 : 302, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private HttpCheck.Answer get(String path) throws IOException {
        return HttpCheck.get(
                new HttpCheck.Target(false, "127.0.0.1", server.getAddress().getPort(), path, List.of()),
                Duration.ofMinutes(1));
    }

    @Test
    void redirects_on_the_same_host_are_followed_to_the_answer_that_counts() throws IOException {
        assertThat(get("/old/a").status()).isEqualTo(500);
    }

    @Test
    void another_host_is_not_asked() throws IOException {
        assertThat(get("/away")).isEqualTo(new HttpCheck.Answer(302, Optional.of("http://elsewhere.invalid/")));
    }

    @Test
    void a_circle_is_left() {
        assertThatThrownBy(() -> get("/circle")).hasMessage("stopped after 10 redirects");
    }
}
