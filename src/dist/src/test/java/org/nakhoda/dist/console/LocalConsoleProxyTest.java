package org.nakhoda.dist.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Clock;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.pki.ClusterPki;
import org.nakhoda.host.pki.Kubeconfig;

/** Between a browser and two masters, which here only say who they are and remember what they got. */
class LocalConsoleProxyTest {
    @TempDir
    static Path folder;

    private static SSLContext tls;

    private final Master first = new Master("first");
    private final Master second = new Master("second");
    private ClusterCredentials access;
    private LocalConsoleProxy console;

    LocalConsoleProxyTest() throws IOException {}

    private final class Master {
        final SSLServerSocket port = (SSLServerSocket)
                tls.getServerSocketFactory().createServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        final String name;
        final Thread listener;
        volatile boolean ready = true;
        volatile HttpHead last;
        volatile boolean sawCertificate;

        Master(String name) throws IOException {
            this.name = name;
            port.setWantClientAuth(true);
            listener = thread(() -> {
                while (true) {
                    SSLSocket socket = (SSLSocket) port.accept();
                    thread(() -> serve(socket));
                }
            });
        }

        String url() {
            return "https://127.0.0.1:" + port.getLocalPort();
        }

        private Void serve(SSLSocket socket) throws IOException {
            try (socket) {
                InputStream in = new BufferedInputStream(socket.getInputStream());
                while (true) {
                    last = HttpHead.read(in);
                    sawCertificate = certificate(socket);
                    String body = new String(in.readNBytes((int) Math.max(0, last.length())), StandardCharsets.UTF_8);
                    socket.getOutputStream().write(answer(last.word(1), body).getBytes(StandardCharsets.UTF_8));
                    if (last.word(1).equals("/socket")) {
                        in.transferTo(socket.getOutputStream());
                    }
                }
            }
        }

        private String answer(String path, String body) {
            return switch (path) {
                case "/console/api/tickets" -> whole("{\"ticket\":\"of-" + name + "\"}");
                case "/console/api/masters" ->
                    whole("{\"servers\":[\"" + first.url() + "\",\"" + second.url() + "\"]}");
                case "/readyz" -> ready ? whole("") : "HTTP/1.1 500 No\r\nContent-Length: 0\r\n\r\n";
                case "/login" -> "HTTP/1.1 204 OK\r\nSet-Cookie: nakhoda-session-1=secret; Path=/; HttpOnly\r\n\r\n";
                case "/chunks" -> "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n0\r\n\r\n";
                case "/head" -> "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n";
                case "/socket" ->
                    "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n"
                            + (last.header("sec-websocket-key").isEmpty() ? "" : "Sec-WebSocket-Accept: a\r\n")
                            + "\r\n";
                default -> whole(name + body);
            };
        }

        /** The kernel lets a port take connections for as long as a thread waits at it, also after it was closed. */
        void close() throws IOException, InterruptedException {
            port.close();
            listener.join();
        }
    }

    private static String whole(String body) {
        return "HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    private static boolean certificate(SSLSocket socket) {
        try {
            return socket.getSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    /** Ends with its socket. */
    private static Thread thread(Callable<Void> task) {
        Thread thread = new Thread(new FutureTask<>(task));
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    @BeforeAll
    static void makeCertificates() throws Exception {
        Path pki = folder.resolve("pki");
        new ClusterPki(pki, Clock.systemUTC())
                .prepare(Settings.of(
                        Map.of("data-dir", folder.toString(), "node-name", "one", "node-address", "127.0.0.1")));
        char[] password = Files.readString(pki.resolve("keystore.password")).toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(KeyStore.getInstance(pki.resolve("apiserver.p12").toFile(), password), password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(pki.resolve("truststore.p12").toFile(), password));
        tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    }

    @BeforeEach
    void open() throws Exception {
        Kubeconfig.writeAdmin(folder.resolve("kubeconfig"), folder.resolve("pki"), first.url());
        access = ClusterCredentials.byKubeconfig(folder.resolve("kubeconfig"));
        console = LocalConsoleProxy.open(Optional.of(0), access);
    }

    @AfterEach
    void close() throws IOException, InterruptedException {
        console.close();
        first.close();
        second.close();
    }

    private Socket browser() throws IOException {
        Socket socket = new Socket("127.0.0.1", console.address().getPort());
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** @param rest further headers, the empty line and a body */
    private static HttpHead ask(Socket browser, String request, String rest) throws IOException {
        browser.getOutputStream()
                .write((request + " HTTP/1.1\r\nHost: localhost:1\r\n" + rest).getBytes(StandardCharsets.UTF_8));
        return HttpHead.read(browser.getInputStream());
    }

    private static String read(Socket browser, long count) throws IOException {
        return new String(browser.getInputStream().readNBytes((int) count), StandardCharsets.UTF_8);
    }

    private String whoAnswers() throws IOException {
        try (Socket browser = browser()) {
            return read(browser, ask(browser, "GET /", "\r\n").length());
        }
    }

    @Test
    void the_ticket_is_asked_for_with_the_kubeconfigs_certificate_and_the_browsers_requests_go_without()
            throws Exception {
        assertThat(access.link()).isEqualTo(first.url() + "/console/#/login?ticket=of-first");
        assertThat(first.sawCertificate).isTrue();

        assertThat(whoAnswers()).isEqualTo("first");
        assertThat(first.sawCertificate).isFalse();
        assertThat(first.last.header("x-forwarded-proto")).isEqualTo("http");
    }

    @Test
    void a_kubeconfigs_token_gets_the_ticket_and_is_shown_for_nothing_else() throws Exception {
        Path file = Files.writeString(folder.resolve("with-token"), """
                apiVersion: v1
                kind: Config
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: '%s', certificate-authority: pki/ca.crt}}]
                users: [{name: u, user: {token: mine}}]""".formatted(first.url()));
        console.close();
        access = ClusterCredentials.byKubeconfig(file);
        console = LocalConsoleProxy.open(Optional.of(0), access);

        assertThat(access.link(console.address())).matches("http://localhost:\\d+/console/#/login\\?ticket=of-first");
        assertThat(first.last.header("authorization")).isEqualTo("Bearer mine");
        whoAnswers();
        assertThat(first.last.header("authorization")).isEmpty();
    }

    @Test
    void one_connection_carries_bodies_chunks_and_then_a_web_socket() throws IOException {
        try (Socket browser = browser()) {
            assertThat(read(
                            browser,
                            ask(browser, "POST /", "Content-Length: 2\r\n\r\n{}")
                                    .length()))
                    .isEqualTo("first{}");
            ask(browser, "GET /chunks", "\r\n");
            assertThat(read(browser, 12)).isEqualTo("2\r\nab\r\n0\r\n\r\n");
            assertThat(ask(browser, "GET /socket", "Upgrade: websocket\r\n\r\nping")
                            .word(1))
                    .isEqualTo("101");
            assertThat(read(browser, 4)).isEqualTo("ping");
        }
    }

    @Test
    void a_web_socket_may_be_the_first_request_and_carries_more_than_the_buffers_hold() throws IOException {
        byte[] data = new byte[4 << 20];
        new Random(1).nextBytes(data);
        try (Socket browser = browser()) {
            assertThat(ask(browser, "GET /socket", "Upgrade: websocket\r\nSec-WebSocket-Key: k\r\n\r\nping")
                            .word(1))
                    .isEqualTo("101");
            assertThat(read(browser, 4)).isEqualTo("ping");

            thread(() -> {
                browser.getOutputStream().write(data);
                return null;
            });

            assertThat(Arrays.mismatch(browser.getInputStream().readNBytes(data.length), data))
                    .isEqualTo(-1);
        }
    }

    @Test
    void a_declined_upgrade_ends_the_connection() throws IOException {
        try (Socket browser = browser()) {
            assertThat(read(
                            browser,
                            ask(browser, "GET /", "Upgrade: websocket\r\n\r\n").length()))
                    .isEqualTo("first");
            assertThat(browser.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void the_response_to_head_has_no_body_and_forwarding_headers_are_replaced() throws IOException {
        try (Socket browser = browser()) {
            assertThat(ask(browser, "HEAD /head", "X-Forwarded-For: a\r\nX-Forwarded-Proto: https\r\n\r\n")
                            .length())
                    .isEqualTo(5);
            assertThat(first.last.header("x-forwarded-for")).isEmpty();
            assertThat(first.last.header("x-forwarded-proto")).isEqualTo("http");

            assertThat(read(browser, ask(browser, "GET /", "\r\n").length())).isEqualTo("first");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Transfer-Encoding: chunked\r\n\r\n", "Content-Length: x\r\n\r\n"})
    void a_body_of_unknown_length_reaches_no_master(String headers) throws IOException {
        try (Socket browser = browser()) {
            assertThat(ask(browser, "POST /", headers).word(1)).isEqualTo("400");
            assertThat(first.last).isNull();
        }
    }

    @Test
    void what_the_browser_shows_to_other_ports_of_localhost_is_not_the_cookie() throws IOException {
        try (Socket browser = browser()) {
            String set = ask(browser, "GET /login", "\r\n").header("set-cookie");
            assertThat(set).endsWith("; Path=/; HttpOnly").doesNotContain("secret");
            String cookie = set.substring(0, set.indexOf(';'));

            ask(browser, "GET /", "Cookie: port.a=1; " + cookie + "; " + cookie + "AAAA\r\n\r\n");

            assertThat(first.last.header("cookie")).isEqualTo("port.a=1; nakhoda-session-1=secret");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Host: rebound.test:6480\r\n",
                "Host: localhost.rebound.test\r\n",
                "Host: localhost\r\nHost: rebound.test\r\n",
                ""
            })
    void a_request_for_another_name_reaches_no_master(String host) throws IOException {
        try (Socket browser = browser()) {
            browser.getOutputStream().write(("GET / HTTP/1.1\r\n" + host + "\r\n").getBytes(StandardCharsets.UTF_8));

            assertThat(HttpHead.read(browser.getInputStream()).word(1)).isEqualTo("403");
            assertThat(first.last).isNull();
        }
    }

    @Test
    void it_goes_on_with_a_master_that_the_lost_one_has_told_of() throws Exception {
        console.learnMasters();
        try (Socket open = browser()) {
            ask(open, "GET /socket", "Upgrade: websocket\r\n\r\n");
            console.leaveLostMasters();
            assertThat(whoAnswers()).isEqualTo("first");

            first.ready = false;
            console.leaveLostMasters();

            assertThat(open.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(whoAnswers()).isEqualTo("second");
        second.close();
        assertThat(whoAnswers()).isEqualTo("first");
        first.close();
        assertThat(whoAnswers()).contains("ServiceUnavailable", "no master responds");
    }

    @Test
    void without_a_master_an_open_page_gets_no_answer_and_so_says_that_it_is_out_of_date() throws Exception {
        first.close();

        try (Socket page = browser()) {
            assertThatThrownBy(() -> ask(page, "GET /api", "X-Nakhoda-Console: 1\r\n\r\n"))
                    .hasMessage("the connection was closed");
        }
    }

    @Test
    void a_port_that_is_taken_and_a_kubeconfig_that_is_none_are_named() throws IOException {
        Path empty = Files.writeString(folder.resolve("empty"), "{}");

        assertThatThrownBy(() ->
                        LocalConsoleProxy.open(Optional.of(console.address().getPort()), access))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("choose another port, or 0 for any");
        assertThatThrownBy(() -> ClusterCredentials.byKubeconfig(empty))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("--kubeconfig " + empty);
    }
}
