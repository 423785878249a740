package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.api.model.PodCertificateProjectionBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.node.event.PodEvents;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The steps that take an hour of real time. */
class PodCertificatesTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Pod POD = new PodBuilder()
            .withNewMetadata()
            .withNamespace("shop")
            .withName("web")
            .withUid("p")
            .endMetadata()
            .withNewSpec()
            .withNodeName("n1")
            .withServiceAccountName("web")
            .endSpec()
            .build();
    private static final PodCertificateProjection SOURCE = new PodCertificateProjectionBuilder()
            .withSignerName("example.com/s")
            .withKeyType("ED25519")
            .build();

    private final List<ObjectNode> requests = new CopyOnWriteArrayList<>();
    private Instant now = START;
    private HttpServer api;
    private KubernetesClient client;
    private PodCertificates certificates;

    @BeforeEach
    void start() throws IOException {
        api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext(
                "/api/", exchange -> respond(exchange, Json.parse("{\"metadata\":{\"name\":\"web\",\"uid\":\"a\"}}")));
        api.createContext("/apis/", exchange -> {
            if (exchange.getRequestMethod().equals("POST")) {
                ObjectNode request =
                        (ObjectNode) Json.parse(exchange.getRequestBody().readAllBytes());
                request.withObject("/metadata").put("name", "req-" + requests.size());
                requests.add(request);
                respond(exchange, request);
            } else {
                ObjectNode list = Json.object();
                list.putArray("items").addAll(requests.subList(Math.max(0, requests.size() - 1), requests.size()));
                respond(exchange, list);
            }
        });
        api.start();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + api.getAddress().getPort())
                        .build())
                .build();
        certificates = new PodCertificates(
                client,
                () -> Optional.of(new NodeBuilder()
                        .withNewMetadata()
                        .withName("n1")
                        .withUid("n")
                        .endMetadata()
                        .build()),
                PodEvents.NONE,
                () -> now);
    }

    @AfterEach
    void stop() {
        client.close();
        api.stop(0);
    }

    private static void respond(HttpExchange exchange, JsonNode body) throws IOException {
        byte[] bytes = Json.bytes(body);
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private Optional<PodCertificates.Credential> sync() throws VolumeException {
        return certificates.get(POD, "tls/0", SOURCE);
    }

    private void answer(String outcome) {
        requests.get(requests.size() - 1)
                .putObject("status")
                .put(
                        "certificateChain",
                        "a comment\n" + Pem.encode(Pem.CERTIFICATE, new byte[] {(byte) requests.size()}))
                .put("beginRefreshAt", now.plus(Duration.ofMinutes(30)).toString())
                .put("notAfter", now.plus(Duration.ofHours(1)).toString())
                .putArray("conditions")
                .addObject()
                .put("type", outcome)
                .put("status", "True")
                .put("reason", "Policy")
                .put("message", "decided");
    }

    @Test
    void theOldCertificateServesUntilANewOneWithANewKeyIsIssued() throws Exception {
        assertThat(sync()).isEmpty();
        assertThat(sync()).isEmpty();
        answer("Issued");
        PodCertificates.Credential first = sync().orElseThrow();
        assertThat(first.chain()).doesNotContain("comment");

        now = START.plus(Duration.ofMinutes(29));
        assertThat(sync()).contains(first);
        assertThat(requests).hasSize(1);

        now = START.plus(Duration.ofMinutes(30));
        assertThat(sync()).contains(first);
        assertThat(sync()).contains(first);
        answer("Issued");
        PodCertificates.Credential second = sync().orElseThrow();

        assertThat(requests).hasSize(2);
        assertThat(second.key()).isNotEqualTo(first.key());
        assertThat(second.chain()).isNotEqualTo(first.chain());
    }

    @Test
    void aDeletedRequestIsMadeAgain() throws Exception {
        sync();
        requests.clear();
        sync();
        sync();

        assertThat(requests).hasSize(1);
    }

    @Test
    void aDenialIsFinal() throws Exception {
        sync();
        answer("Denied");

        assertThatThrownBy(this::sync).hasMessage("PodCertificateRequest req-0 is Denied: Policy: decided");
        assertThatThrownBy(this::sync).hasMessageContaining("Denied");
        assertThat(requests).hasSize(1);
    }
}
