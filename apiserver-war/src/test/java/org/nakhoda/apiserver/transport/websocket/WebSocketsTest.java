package org.nakhoda.apiserver.transport.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.request.UpgradeHeaders;
import org.nakhoda.apiserver.testing.ProxiedNodes;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestHttpServer;

/** Watches and logs as browsers ask for them. */
@Timeout(120)
class WebSocketsTest {
    private ProxiedNodes nodes;
    private RawHttp1Client client;
    private String configMaps;

    @BeforeEach
    void begin() throws Exception {
        nodes = new ProxiedNodes();
        client = nodes.door.http1();
        configMaps = "/api/v1/namespaces/" + nodes.namespace + "/configmaps";
    }

    @AfterEach
    void end() throws IOException {
        client.close();
        nodes.close();
    }

    private String watch(String headers) throws IOException {
        return client.ask("GET", configMaps + "?watch=1&labelSelector=ours", RawHttp1Client.WEBSOCKET + headers)
                .answer();
    }

    private void create(String name, int size) {
        SharedApiServer.admin()
                .post(
                        configMaps,
                        "{metadata: {name: %s, labels: {ours: a}}, data: {a: %s}}".formatted(name, "v".repeat(size)))
                .expect(201);
    }

    @Test
    void each_event_is_a_message_and_pings_and_a_farewell_are_answered() throws Exception {
        create("a", 1);
        create("b", 100_000);

        assertThat(watch("Origin: https://console.example.com\r\n"))
                .startsWith("HTTP/1.1 101")
                .contains("Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
        create("c", 1);

        for (String name : List.of("a", "b", "c")) {
            String message = client.message();
            assertThat(message).startsWith("1:");
            assertThat(Json.parse(message.substring(2))
                            .at("/object/metadata/name")
                            .asString())
                    .isEqualTo(name);
        }
        assertThat(client.send("\u0089\u0082\0\0\0\0hi").message()).isEqualTo("10:hi");
        assertThat(client.send("\u0088\u0080\0\0\0\0").message()).startsWith("8:");
        assertThat(client.rest()).isEmpty();
        nodes.door.await(load -> load.requests() == 0);
    }

    @Test
    void protobuf_events_are_binary_and_without_their_length() throws Exception {
        create("a", 1);
        create("b", 1);

        watch("Accept: application/vnd.kubernetes.protobuf\r\n");

        assertThat(List.of(client.message(), client.message())).allMatch(message -> message.startsWith("2:\n\5ADDED"));
    }

    @Test
    void a_token_may_come_as_a_protocol_which_is_not_the_one_that_is_chosen() throws Exception {
        String token = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(TestHttpServer.TOKEN.getBytes(StandardCharsets.US_ASCII));
        String request = RawHttp1Client.request("GET", configMaps + "?watch=1", RawHttp1Client.WEBSOCKET)
                .replace(
                        RawHttp1Client.AUTHORIZED,
                        "Sec-WebSocket-Protocol: " + UpgradeHeaders.BEARER_PROTOCOL + token + ", events\r\n");

        assertThat(client.send(request).answer()).startsWith("HTTP/1.1 101").contains("Protocol: events\r\n");
    }

    @Test
    void what_is_no_handshake_of_a_site_is_refused() throws Exception {
        for (String origin : List.of("null", "", "//", "not a site")) {
            assertThat(watch("Origin: " + origin + "\r\n"))
                    .startsWith("HTTP/1.1 403")
                    .contains("Origin is invalid");
        }
        assertThat(client.ask("GET", configMaps + "?watch=1", RawHttp1Client.WEBSOCKET.replace("13", "8"))
                        .answer())
                .startsWith("HTTP/1.1 400")
                .contains("Sec-WebSocket-Version: 13");
    }

    @ParameterizedTest
    @CsvSource({"binary.k8s.io, 2:, ahoy", "base64.binary.k8s.io, 1:, YWhveQ=="})
    void a_log_comes_in_the_protocol_that_is_asked_for(String protocol, String kind, String content) throws Exception {
        nodes.web.createContext("/containerLogs", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 4);
                exchange.getResponseBody().write("ahoy".getBytes(StandardCharsets.US_ASCII));
            }
        });

        client.ask(
                "GET",
                nodes.pod("web/log?container=a"),
                RawHttp1Client.WEBSOCKET + "Sec-WebSocket-Protocol: " + protocol + "\r\n");

        assertThat(client.head()).contains("Protocol: " + protocol);
        assertThat(client.message()).isEqualTo(kind);
        assertThat(client.message()).isEqualTo(kind + content);
        assertThat(client.message()).startsWith("8:");
    }
}
