package org.nakhoda.apiserver.security.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.proxy.TestPki;
import tools.jackson.databind.JsonNode;

/** Against a server that wants a client certificate, and answers each batch when and as the test says. */
@Timeout(60)
class AuditWebhookTest {
    private final BlockingQueue<String> batches = new LinkedBlockingQueue<>();
    private final BlockingQueue<Integer> answers = new LinkedBlockingQueue<>();

    @TempDir
    Path folder;

    private HttpsServer server;

    @BeforeEach
    void start() throws Exception {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(new TestPki(folder).serverTls("ip:127.0.0.1")) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters mutual = getSSLContext().getDefaultSSLParameters();
                mutual.setNeedClientAuth(true);
                parameters.setSSLParameters(mutual);
            }
        });
        server.setExecutor(AuditFixtures.THREADS);
        server.createContext("/events", exchange -> {
            try (exchange) {
                JsonNode list = Json.parse(exchange.getRequestBody().readAllBytes());
                batches.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                        + list.path("kind").asString() + list.path("items").findValuesAsString("requestURI"));
                exchange.sendResponseHeaders(answers.take(), -1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
        Files.writeString(folder.resolve("token"), "one\n");
        String authority = Base64.getEncoder().encodeToString(Files.readAllBytes(folder.resolve("ca.crt")));
        configure(
                "server: 'https://127.0.0.1:" + server.getAddress().getPort() + "/events', certificate-authority-data: "
                        + authority,
                "tokenFile: token, client-certificate: apiserver-kubelet-client.crt,"
                        + " client-key: apiserver-kubelet-client.key");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void configure(String cluster, String user) throws IOException {
        Files.writeString(folder.resolve("hook"), """
                current-context: x
                contexts: [{name: x, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {%s}}]
                users: [{name: u, user: {%s}}]
                """.formatted(cluster, user));
    }

    private AuditSubsystem open(String wait) throws IOException {
        return AuditFixtures.open(
                folder,
                "rules: [{level: Metadata}]",
                "audit-webhook-config-file",
                folder + "/hook",
                "audit-webhook-batch-max-size",
                "2",
                "audit-webhook-batch-buffer-size",
                "3",
                "audit-webhook-batch-max-wait",
                wait,
                "audit-webhook-initial-backoff",
                "1ms");
    }

    @Test
    void a_slow_server_holds_up_nobody_and_gets_what_the_buffer_held() throws Exception {
        try (AuditSubsystem audit = open("1h")) {
            List.of("/a", "/b").forEach(path -> AuditFixtures.arrive(audit, path));
            assertThat(batches.take()).isEqualTo("Bearer one EventList[/a, /b]");

            List.of("/c", "/d", "/e", "/lost").forEach(path -> AuditFixtures.arrive(audit, path));
            Files.writeString(folder.resolve("token"), "two");
            answers.addAll(List.of(200, 200, 200));

            assertThat(batches.take()).isEqualTo("Bearer two EventList[/c, /d]");
            assertThat(AuditFixtures.count(audit, "error", "plugin", "webhook")).isOne();
        }
        assertThat(batches.take()).endsWith("[/e]");
    }

    @ParameterizedTest
    @CsvSource({"503 429 204, 0", "400, 1", "500 500 500 500 500, 1"})
    void a_batch_is_sent_again_while_that_may_help(String statuses, int lost) throws Exception {
        try (AuditSubsystem audit = open("1ms")) {
            AuditFixtures.arrive(audit, "/a");
            for (String status : statuses.split(" ", -1)) {
                assertThat(batches.take()).endsWith("[/a]");
                answers.add(Integer.valueOf(status));
            }
            AuditFixtures.arrive(audit, "/b");
            answers.add(200);

            assertThat(batches.take()).endsWith("[/b]");
            assertThat(AuditFixtures.count(audit, "error", "plugin", "webhook")).isEqualTo(lost);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            server: hush                 |                       | clusters[0].cluster.server: must be a URL
            server: "http://127.0.0.1"   | token: hush           | server: must start with https://
            certificate-authority: none  |                       | certificate-authority: no such file
            certificate-authority: token |                       | must be PEM certificates
                                         | exec: {command: hush} | users[0].user.exec: unknown field
                                         | client-key-data: hush | users[0].user: client-certificate and client-key
                                         | token: "hush          | line 4
            """)
    void faults_of_the_kubeconfig_are_named_and_its_secrets_are_not(String cluster, String user, String fault)
            throws IOException {
        configure(Objects.toString(cluster, ""), Objects.toString(user, ""));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> open("1s"))
                .withMessageContaining(fault)
                .withMessageNotContaining("hush");
    }
}
