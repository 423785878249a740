package org.nakhoda.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.pki.ClusterPki;
import org.nakhoda.it.cluster.Pki;

/** A plain Payara Micro with an HTTPS port of its own, into which the WAR is deployed. */
class InPayaraMicroIT extends WarDeploymentContract {
    @RegisterExtension
    static final ArquillianExtension ARQUILLIAN = arquillian(InPayaraMicroIT::server);

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    private HttpClient client;

    @BeforeEach
    void connect() {
        client = HttpClient.newBuilder()
                .sslContext(Pki.adminContext(DATA.resolve("pki")))
                .build();
    }

    private static Map<String, String> server(String javaOptions) throws Exception {
        // before the master would make them, for the server's own port shows the same
        new ClusterPki(DATA.resolve("pki"), Clock.systemUTC())
                .prepare(Settings.of(Map.of(
                        "data-dir",
                        DATA.toString(),
                        "node-name",
                        "m1",
                        "node-address",
                        LOOPBACK,
                        "api-address",
                        LOOPBACK)));
        Path pki = DATA.resolve("pki");
        String password = Files.readString(pki.resolve("keystore.password")).strip();
        Path commands = Files.write(
                DATA.resolve("before-boot"),
                Stream.of(
                                "hazelcast-config-specific-configuration.enabled=false",
                                "network-config.network-listeners.network-listener.http-listener.address=" + LOOPBACK,
                                "network-config.network-listeners.network-listener.https-listener.enabled=true",
                                "network-config.network-listeners.network-listener.https-listener.address=" + LOOPBACK,
                                "network-config.network-listeners.network-listener.https-listener.port=" + SERVERS_PORT,
                                "network-config.protocols.protocol.https-listener.http.http2-enabled=false",
                                "network-config.protocols.protocol.https-listener.ssl.cert-nickname=apiserver",
                                "network-config.protocols.protocol.https-listener.ssl.client-auth=want")
                        .map(line -> "set configs.config.server-config." + line)
                        .toList());
        return Map.of(
                "microJar",
                HOME.resolve("src/dist/target/nakhoda/payara-micro.jar").toString(),
                "randomHttpPort",
                "false",
                "autoBindHttp",
                "false",
                "startupTimeoutInSeconds",
                "500",
                "cmdOptions",
                String.join(
                        " ",
                        javaOptions,
                        "-Djavax.net.ssl.keyStore=" + pki.resolve("apiserver.p12"),
                        "-Djavax.net.ssl.keyStorePassword=" + password,
                        "-Djavax.net.ssl.trustStore=" + trustingOneMore(pki, password.toCharArray()),
                        "-Djavax.net.ssl.trustStorePassword=" + password),
                "extraMicroOptions",
                "--port " + FreePorts.on(LOOPBACK)
                        + " --contextroot / --nohazelcast --disablephonehome --prebootcommandfile " + commands);
    }

    /** The server trusts an authority that has no say in the cluster, as it may for its other applications. */
    private static Path trustingOneMore(Path pki, char[] password) throws Exception {
        KeyStore trusted = KeyStore.getInstance(pki.resolve("truststore.p12").toFile(), password);
        trusted.setCertificateEntry("other", Pki.certificate(pki.resolve("front-proxy-ca.crt")));
        Path file = DATA.resolve("trusted.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            trusted.store(out, password);
        }
        return file;
    }

    private static HttpRequest.Builder creation(int port, String name) {
        return request(port, CONFIG_MAPS)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"metadata\":{\"name\":\"" + name + "\"}}"));
    }

    private int status(HttpRequest.Builder request) {
        return client.sendAsync(request.build(), BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    @Test
    void the_same_api_answers_at_both_ports() throws Exception {
        try (Stream<String> events = client.send(
                        request(SERVERS_PORT, CONFIG_MAPS + "?watch=1").build(), BodyHandlers.ofLines())
                .body()) {
            assertThat(status(creation(SERVERS_PORT, "by-servlet"))).isEqualTo(201);
            assertThat(status(creation(API_PORT, "by-door"))).isEqualTo(201);

            assertThat(events.filter(event -> event.contains("\"by-")).limit(2)).hasSize(2);
        }
        for (int port : List.of(API_PORT, SERVERS_PORT)) {
            assertThat(client.send(request(port, CONFIG_MAPS).build(), BodyHandlers.ofString())
                            .body())
                    .contains("by-servlet", "by-door");
        }
    }

    @Test
    void a_certificate_that_the_server_alone_trusts_is_nobodys() throws Exception {
        HttpClient stranger = HttpClient.newBuilder()
                .sslContext(Pki.contextOf(DATA.resolve("pki"), "front-proxy-client"))
                .build();

        assertThat(stranger.send(request(SERVERS_PORT, CONFIG_MAPS).build(), BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void a_websocket_is_opened_at_the_servers_port_too() throws Exception {
        CompletableFuture<String> heard = new CompletableFuture<>();
        URI watch = URI.create("wss://" + LOOPBACK + ":" + SERVERS_PORT + CONFIG_MAPS
                + "?watch=1&fieldSelector=metadata.name%3Dheard");
        WebSocket socket = client.newWebSocketBuilder()
                .buildAsync(watch, new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
                        heard.complete(text.toString());
                        return null;
                    }
                })
                .get(2, TimeUnit.MINUTES);

        assertThat(status(creation(API_PORT, "heard"))).isEqualTo(201);

        assertThat(heard.get(2, TimeUnit.MINUTES)).contains("ADDED");
        socket.abort();
    }
}
