package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.node.budget.UnauthenticatedConnectionLimit;

class ProxyHealthzTest {
    private static final Node PLAIN =
            new NodeBuilder().withNewMetadata().withName("n").endMetadata().build();

    private final AtomicBoolean well = new AtomicBoolean(true);
    private final AtomicReference<Node> node = new AtomicReference<>(PLAIN);
    private final int port = FreePorts.on("127.0.0.1");
    private ProxyHealthz health;

    @BeforeEach
    void open() throws IOException {
        health = new ProxyHealthz(port, well::get, () -> Instant.EPOCH, () -> Optional.ofNullable(node.get()));
    }

    @AfterEach
    void close() {
        health.close();
    }

    @Test
    void a_node_that_is_about_to_leave_gets_no_new_traffic_and_is_alive() throws Exception {
        assertThat(ask("/healthz")).isEqualTo(200);

        node.set(new NodeBuilder(PLAIN)
                .withNewSpec()
                .addNewTaint("NoSchedule", "ToBeDeletedByClusterAutoscaler", null, "1")
                .endSpec()
                .build());
        assertThat(ask("/healthz")).isEqualTo(503);
        assertThat(ask("/livez")).isEqualTo(200);

        node.set(new NodeBuilder(PLAIN)
                .editMetadata()
                .withDeletionTimestamp("2026-01-01T00:00:00Z")
                .endMetadata()
                .build());
        assertThat(ask("/healthz")).isEqualTo(503);
    }

    @Test
    void a_proxy_whose_rules_are_behind_says_so() throws Exception {
        well.set(false);

        assertThat(ask("/healthz")).isEqualTo(503);
        assertThat(ask("/livez")).isEqualTo(503);
    }

    private int ask(String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void idle_connections_are_bounded_and_do_not_keep_balancers_out() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i <= UnauthenticatedConnectionLimit.MAX; i++) {
                idle.add(new Socket("127.0.0.1", port));
            }

            assertThat(idle.get(0).getInputStream().read()).isEqualTo(-1);
            assertThat(ask("/healthz")).isEqualTo(200);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void large_headers_are_rejected() throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write(("GET /healthz HTTP/1.1\r\nX: " + "x".repeat(9000) + "\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));

            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 400");
        }
    }
}
