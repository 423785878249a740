package org.nakhoda.apiserver.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.proxy.TestPki;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.RawHttp2Client;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestHttpServer;

/** The API's port as clients that mean well see it. */
@Timeout(120)
class NettyHttpServerTest {
    private final String configMaps = "/api/v1/namespaces/" + SharedApiServer.namespace() + "/configmaps";
    private TestHttpServer door;

    @BeforeEach
    void open() throws Exception {
        door = new TestHttpServer();
    }

    @AfterEach
    void close() {
        door.close();
    }

    private HttpRequest.Builder creation(BodyPublisher body) {
        return door.request(configMaps)
                .header("Content-Type", "application/json")
                .POST(body);
    }

    private static String configMap(String name, int size) {
        return "{\"metadata\":{\"name\":\"%s\",\"labels\":{\"ours\":\"\"}},\"data\":{\"a\":\"%s\"}}"
                .formatted(name, "v".repeat(size));
    }

    @ParameterizedTest
    @EnumSource(Version.class)
    void objects_of_all_sizes_are_written_read_listed_and_watched(Version version) throws Exception {
        HttpClient client = door.client(version);
        List<Integer> sizes = List.of(1, 20_000, 100_000, 900_000);
        Stream<String> events = client.send(
                        door.request(configMaps + "?watch=1&labelSelector=ours").build(), BodyHandlers.ofLines())
                .body();

        for (int size : sizes) {
            HttpResponse<String> made = client.send(
                    creation(BodyPublishers.ofString(configMap("s" + size, size)))
                            .build(),
                    BodyHandlers.ofString());
            assertThat(made.statusCode()).isEqualTo(201);
            assertThat(made.version()).isEqualTo(version);
            assertThat(client.send(door.request(configMaps + "/s" + size).build(), BodyHandlers.ofString())
                            .body())
                    .isEqualTo(made.body());
        }

        assertThat(events.limit(sizes.size())
                        .map(line ->
                                Json.parse(line).at("/object/data/a").asString().length()))
                .isEqualTo(sizes);
        InputStream list = client.send(
                        door.request(configMaps + "?labelSelector=ours")
                                .header("Accept-Encoding", "gzip")
                                .build(),
                        BodyHandlers.ofInputStream())
                .body();
        assertThat(Json.parse(new GZIPInputStream(list).readAllBytes()).path("items"))
                .hasSize(sizes.size());
    }

    @Test
    void headers_that_come_and_go_arrive_as_they_were_sent_on_one_connection() throws Exception {
        HttpClient client = door.client(Version.HTTP_2);
        Random random = new Random(1);

        for (int i = 0; i < 500; i++) {
            String id = "id-" + random.nextInt(40);
            HttpRequest request = door.request("/api/v1/namespaces/default")
                    .header("Audit-Id", id)
                    .header("X-" + random.nextInt(9), "v".repeat(300 * random.nextInt(20)))
                    .build();
            HttpResponse<Void> answer = client.send(request, BodyHandlers.discarding());
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("audit-id")).contains(id);
        }

        assertThat(door.load().connections()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(Version.class)
    void a_body_that_is_too_large_is_read_to_its_end_so_that_its_sender_hears_why(Version version) throws Exception {
        HttpClient client = door.client(version);
        String small = configMap("padded", 1);
        String largest = small + " ".repeat((3 << 20) - small.length());

        for (BodyPublisher larger : List.of(
                BodyPublishers.ofString(largest + " "),
                BodyPublishers.fromPublisher(BodyPublishers.ofString(largest.repeat(3))))) {
            HttpResponse<String> refused = client.send(creation(larger).build(), BodyHandlers.ofString());
            assertThat(refused.statusCode()).isEqualTo(413);
            assertThat(refused.body()).contains("limit is 3145728 bytes");
        }
        assertThat(client.send(creation(BodyPublishers.ofString(largest)).build(), BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(201);
    }

    @Test
    void requests_that_do_not_wait_for_each_other_are_answered_in_their_order() throws Exception {
        String body = configMap("first", 1);
        try (RawHttp1Client client = door.http1()) {
            client.send(RawHttp1Client.request(
                            "POST",
                            configMaps,
                            "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n")
                    + body
                    + RawHttp1Client.request("HEAD", configMaps + "/first", "")
                    + RawHttp1Client.request("HEAD", configMaps + "?watch=1", "")
                    + RawHttp1Client.request("GET", configMaps + "/first", "")
                    + RawHttp1Client.request("BREW", configMaps, "")
                    + RawHttp1Client.request("GET", configMaps + "/%zz", "Connection: close\r\n"));

            assertThat(client.answer()).startsWith("HTTP/1.1 201");
            assertThat(client.head()).startsWith("HTTP/1.1 200").containsPattern("Content-Length: [1-9]");
            assertThat(client.head()).startsWith("HTTP/1.1 200");
            assertThat(client.answer()).startsWith("HTTP/1.1 200").contains("\"first\"");
            assertThat(client.answer()).startsWith("HTTP/1.1 405").contains("MethodNotAllowed");
            assertThat(client.rest()).startsWith("HTTP/1.1 404");
        }
    }

    @Test
    void who_asks_before_sending_a_body_is_told_whether_to() throws Exception {
        String asking = "Content-Type: application/json\r\nExpect: 100-continue\r\nContent-Length: ";
        try (RawHttp1Client client = door.http1()) {
            assertThat(client.ask("POST", configMaps, asking + "2\r\n").head()).startsWith("HTTP/1.1 100");
            assertThat(client.send("{}").answer()).startsWith("HTTP/1.1 422");
            assertThat(client.ask("POST", configMaps, asking + "9999999999\r\n").rest())
                    .startsWith("HTTP/1.1 413");
        }
    }

    @Test
    void a_watcher_that_leaves_is_forgotten_though_nothing_happens() throws Exception {
        try (RawHttp2Client two = door.http2(1000)) {
            try (RawHttp1Client one = door.http1()) {
                one.ask("GET", configMaps + "?watch=1", "").head();
                // also one that has asked for more, which waits behind the watch
                one.ask("GET", "/version", "");
                assertThat(two.outcome(two.ask("GET", configMaps + "?watch=1"))).isEqualTo("200");
                assertThat(door.load().requests()).isEqualTo(2);
            }
            two.reset(1);

            door.await(load -> load.requests() == 0);
        }
    }

    @Test
    void only_a_small_object_is_given_on_the_connections_thread() {
        SharedApiServer.admin().post(configMaps, configMap("small", 1)).expect(201);
        SharedApiServer.admin().post(configMaps, configMap("large", 100_000)).expect(201);
        TestClient atOnce = new TestClient(
                request -> SharedApiServer.server().handleAtOnce(request).orElse(ApiResponse.text(0, "later")),
                new Credentials(null, TestHttpServer.TOKEN));

        assertThat(atOnce.get(configMaps + "/small").status()).isEqualTo(200);
        for (String uri : List.of(
                configMaps,
                configMaps + "/large",
                configMaps + "/small?resourceVersion=99999999",
                "/api/v1/nodes/a/proxy/",
                "/apis/metrics.k8s.io/v1beta1/nodes/a",
                "/api/v1/componentstatuses/scheduler",
                "/openapi/v2")) {
            assertThat(atOnce.get(uri).text()).as(uri).isEqualTo("later");
        }
    }

    @ParameterizedTest
    @CsvSource({"EC, 256", "EC, 384", "EC, 521", "RSA, 2048", "Ed25519, 255"})
    void a_client_is_known_by_its_certificate_also_when_it_comes_again(String algorithm, int bits) throws Exception {
        KeyPairGenerator keys = KeyPairGenerator.getInstance(algorithm);
        keys.initialize(bits);
        SSLContext tls = door.pki.clientTls("CN=carol", keys.generateKeyPair());

        for (int connection = 0; connection < 2; connection++) {
            try (RawHttp1Client client = new RawHttp1Client(tls, door.port(), "http/1.1")) {
                assertThat(client.send("GET /api/v1/pods HTTP/1.1\r\n\r\n").answer())
                        .startsWith("HTTP/1.1 403")
                        .contains("carol");
            }
        }
    }

    @Test
    void a_certificate_of_another_authority_of_the_same_name_opens_nothing(@TempDir Path elsewhere) throws Exception {
        SSLContext forged = door.pki.clientTls(new TestPki(elsewhere).clientIdentity());

        assertThatThrownBy(() -> {
                    try (RawHttp1Client client = new RawHttp1Client(forged, door.port(), "http/1.1")) {
                        client.send("GET /version HTTP/1.1\r\n\r\n").answer();
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Test
    void new_connections_see_a_renewed_certificate_and_the_old_ones_go_on() throws Exception {
        try (RawHttp1Client early = door.http1()) {
            Certificate renewed = door.pki.apiServer();

            try (RawHttp1Client late = new RawHttp1Client(door.pki.clientTls(), door.port(), "http/1.1")) {
                assertThat(late.socket.getSession().getPeerCertificates()[0]).isEqualTo(renewed);
            }
            assertThat(early.ask("GET", "/version", "").answer()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void patches_of_one_object_that_come_all_at_once_all_count() throws Exception {
        HttpClient client = door.client(Version.HTTP_2);
        client.send(creation(BodyPublishers.ofString(configMap("wanted", 1))).build(), BodyHandlers.discarding());

        List<CompletableFuture<HttpResponse<Void>>> answers = IntStream.range(0, 32)
                .mapToObj(i -> door.request(configMaps + "/wanted")
                        .header("Content-Type", "application/merge-patch+json")
                        .method("PATCH", BodyPublishers.ofString("{\"data\":{\"k%d\":\"v\"}}".formatted(i))))
                .map(patch -> client.sendAsync(patch.build(), BodyHandlers.discarding()))
                .toList();

        assertThat(answers).map(answer -> answer.join().statusCode()).containsOnly(200);
        assertThat(SharedApiServer.admin()
                        .get(configMaps + "/wanted")
                        .expect(200)
                        .at("/data"))
                .hasSize(33);
    }

    @Test
    void who_forgets_tls_is_told_so() throws Exception {
        try (Socket plain = new Socket("127.0.0.1", door.port())) {
            plain.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(plain.getInputStream().readAllBytes()).asString().contains("400", "https://");
        }
    }

    @Test
    void a_handshake_that_takes_long_holds_up_nobody_who_is_connected() throws Exception {
        SlowTrust trust = new SlowTrust();
        try (TestHttpServer slow =
                        new TestHttpServer(TransportLimits.DEFAULT, own -> new ServerTlsContext(own.keys(), trust));
                RawHttp1Client early = slow.http1()) {
            early.ask("GET", "/version", "").answer();
            SSLContext certified = slow.pki.clientTls(slow.pki.clientIdentity());

            try (RawHttp1Client late = new RawHttp1Client(certified, slow.port(), "http/1.1")) {
                trust.asked.get();
                assertThat(early.ask("GET", "/version", "").answer()).startsWith("HTTP/1.1 200");
                trust.decided.complete(null);
                assertThat(late.ask("GET", "/version", "").answer()).startsWith("HTTP/1.1 200");
            }
        }
    }

    /** Believes every client, when it is told to. */
    private static final class SlowTrust implements X509TrustManager {
        final CompletableFuture<Void> asked = new CompletableFuture<>();
        final CompletableFuture<Void> decided = new CompletableFuture<>();

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            asked.complete(null);
            decided.join();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
