package org.nakhoda.it.deployment;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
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

    private HttpResponse<String> send(int port, String method, String uri, String contentType, String body)
            throws Exception {
        return client.send(
                request(port, uri)
                        .header("Content-Type", contentType)
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    private HttpResponse<String> get(int port, String uri) throws Exception {
        return client.send(request(port, uri).build(), BodyHandlers.ofString());
    }

    /** Payara has its own JAX-RS runtime, and MicroProfile endpoints at some of these paths. */
    @Test
    void everyGroupOfResourcesRespondsAtBothPorts() throws Exception {
        Map<String, String> expected = Map.ofEntries(
                entry("/version", "gitVersion"),
                entry("/livez", "ok"),
                entry("/metrics", "apiserver_request_total"),
                entry("/api", "APIVersions"),
                entry("/apis/apps/v1", "deployments/scale"),
                entry("/openapi/v3", "apis/apps/v1"),
                entry("/openid/v1/jwks", "keys"),
                entry("/api/v1/namespaces?labelSelector=kubernetes.io%2Fmetadata.name%3Ddefault", "NamespaceList"),
                entry("/api/v1/namespaces/default/status", "Active"),
                entry("/apis/example.org/v1/widgets", "WidgetList"),
                entry("/nakhoda/history/changes?namespace=default&resource=serviceaccounts&name=default", "ADDED"),
                entry("/nakhoda/views/search?q=kube-public", "kube-public"));
        for (int port : List.of(API_PORT, SERVERS_PORT)) {
            for (Map.Entry<String, String> route : expected.entrySet()) {
                HttpResponse<String> response = get(port, route.getKey());

                assertThat(response.statusCode()).as("%s", response.uri()).isEqualTo(200);
                assertThat(response.body()).as("%s", response.uri()).contains(route.getValue());
            }
        }
    }

    @Test
    void anObjectAndItsSubresourceAreWrittenAtBothPorts() throws Exception {
        String collection = "/api/v1/namespaces/kube-public/replicationcontrollers";
        for (int port : List.of(API_PORT, SERVERS_PORT)) {
            String object = collection + "/at-" + port;
            String manifest = """
                    {"apiVersion": "v1", "kind": "ReplicationController", "metadata": {"name": "at-%d"},
                     "spec": {"replicas": 0, "template": {"metadata": {"labels": {"app": "a"}}, "spec": {"containers": [{"name": "a", "image": "a"}]}}}}
                    """.formatted(port);

            assertThat(send(port, "PATCH", object + "?fieldManager=test", "application/apply-patch+yaml", manifest)
                            .statusCode())
                    .isEqualTo(201);
            assertThat(send(port, "POST", collection, "application/json", manifest)
                            .body())
                    .contains("\"AlreadyExists\"");
            assertThat(send(
                                    port,
                                    "PATCH",
                                    object + "/scale?dryRun=All",
                                    "application/merge-patch+json",
                                    "{\"spec\": {\"replicas\": 3}}")
                            .body())
                    .contains("\"Scale\"", "\"replicas\":3");
            assertThat(get(port, object).body()).contains("\"replicas\":0").doesNotContain("\"replicas\":3");
            assertThat(status(request(port, object + "?propagationPolicy=Background")
                            .DELETE()))
                    .isEqualTo(200);
            assertThat(get(port, object).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void errorsAreAStatusAtBothPorts() throws Exception {
        for (int port : List.of(API_PORT, SERVERS_PORT)) {
            assertStatus(get(port, CONFIG_MAPS + "/missing"), 404, "NotFound");
            assertStatus(send(port, "POST", CONFIG_MAPS, "application/json", "{"), 400, "BadRequest");
            assertStatus(send(port, "POST", CONFIG_MAPS, "text/csv", "a,b"), 415, "UnsupportedMediaType");
            assertStatus(
                    send(port, "POST", CONFIG_MAPS, "application/json", "{\"metadata\": {\"name\": \"A\"}}"),
                    422,
                    "Invalid");
            assertStatus(
                    client.send(
                            request(port, CONFIG_MAPS)
                                    .header("Impersonate-User", "guest")
                                    .build(),
                            BodyHandlers.ofString()),
                    403,
                    "Forbidden");
        }
    }

    private static void assertStatus(HttpResponse<String> response, int code, String reason) {
        assertThat(response.statusCode())
                .as("%s: %s", response, response.body())
                .isEqualTo(code);
        assertThat(response.body()).contains("\"kind\":\"Status\"", "\"reason\":\"" + reason + "\"");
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
