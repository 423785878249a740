package org.nakhoda.apiserver.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.request.UriDecoder;
import org.nakhoda.apiserver.testing.ConsoleClient;
import org.nakhoda.apiserver.testing.ProxiedNodes;
import org.nakhoda.apiserver.testing.RawHttp1Client;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.StandaloneConsole;
import org.nakhoda.apiserver.testing.TestClient.Answer;
import org.nakhoda.apiserver.testing.TestHttpServer;

/** What a browser gets at the API's port: the console's files, WebSockets, and other servers' pages. */
class ConsoleHttpTest {
    private static final String FOLDER = "nakhoda.console.folder";
    private static final String WEB = "/api/v1/nodes/web/proxy";
    private static final String PORTS = "/console/api/ports";

    private static ProxiedNodes nodes;

    /** Of the last request to the node {@code web}. */
    private static volatile Headers seen;

    private final ConsoleClient browser = new ConsoleClient(SharedApiServer.server()).loggedIn(TestHttpServer.TOKEN);

    @BeforeAll
    static void begin() throws Exception {
        nodes = new ProxiedNodes();
        nodes.web.createContext("/", ConsoleHttpTest::serve);
    }

    @AfterAll
    static void end() throws IOException {
        nodes.close();
    }

    private static void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            seen = exchange.getRequestHeaders();
            byte[] page = ("<script src='/app.js'></script><a href='next'>" + exchange.getRequestURI())
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.getResponseHeaders().add("Set-Cookie", "visit=1; Path=/; Domain=master.test; HttpOnly");
            exchange.getResponseHeaders().add("Clear-Site-Data", "\"*\"");
            exchange.getResponseHeaders().add("Content-Security-Policy", "img-src *");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
        }
    }

    private HttpResponse<byte[]> get(String uri, String... headers) throws Exception {
        return nodes.door
                .client(HttpClient.Version.HTTP_2)
                .send(
                        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + nodes.door.port() + uri))
                                .headers(headers)
                                .build(),
                        HttpResponse.BodyHandlers.ofByteArray());
    }

    private RawHttp1Client webSocket(String uri, String origin) throws IOException {
        return nodes.door
                .http1()
                .send("GET " + uri + " HTTP/1.1\r\nHost: " + ConsoleClient.HOST + "\r\nCookie: "
                        + browser.cookieHeader()
                        + "\r\n" + (origin.isEmpty() ? "" : "Origin: " + origin + "\r\n") + RawHttp1Client.WEBSOCKET
                        + "\r\n");
    }

    @Test
    void anybody_gets_the_files_packed_and_under_a_strict_policy() throws Exception {
        HttpResponse<byte[]> script = get("/console/assets/story-1234.js", "Accept-Encoding", "gzip, br");

        assertThat(new GZIPInputStream(new ByteArrayInputStream(script.body()))).hasContent("export {};");
        assertThat(script.headers().map())
                .containsEntry("content-type", List.of("text/javascript; charset=utf-8"))
                .containsEntry("cache-control", List.of("public, max-age=31536000, immutable"))
                .containsEntry("x-content-type-options", List.of("nosniff"));
        assertThat(script.headers().firstValue("content-security-policy").orElseThrow())
                .startsWith("default-src 'none'; script-src 'self';");
        String tag = script.headers().firstValue("etag").orElseThrow();
        assertThat(get("/console/assets/story-1234.js", "If-None-Match", tag).statusCode())
                .isEqualTo(304);
        assertThat(get("/console/assets/none.js", "Accept", "*/*").statusCode()).isEqualTo(404);
        assertThat(get("/console/..%2Fapiserver%2Fdiscovery%2Fbuild.properties", "Accept", "*/*")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void a_folder_takes_the_place_of_the_files_and_is_read_each_time(@TempDir Path folder) throws IOException {
        System.setProperty(FOLDER, folder.toString());
        try {
            for (String text : List.of("first", "second")) {
                Files.writeString(folder.resolve("index.html"), text);
                Answer page = browser.visit("/console/");
                assertThat(page.text()).isEqualTo(text);
                assertThat(page.headers()).containsEntry("Cache-Control", "no-cache");
            }
        } finally {
            System.clearProperty(FOLDER);
        }
    }

    @Test
    void a_browser_is_led_to_the_console_and_no_other_client() throws Exception {
        assertThat(get("/", "Accept", "text/html").headers().firstValue("location"))
                .contains("/console/");
        assertThat(get("/console", "Accept", "*/*").headers().firstValue("location"))
                .contains("/console/");
        assertThat(get("/", "Accept", "*/*").statusCode()).isEqualTo(401);
        assertThat(get("/", "Accept", "text/html", "Authorization", "Bearer " + TestHttpServer.TOKEN)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void over_http2_the_consoles_own_origin_is_known() throws Exception {
        String own = "https://127.0.0.1:" + nodes.door.port();

        assertThat(get("/api/v1/nodes/web", "Cookie", browser.cookieHeader(), "Origin", own)
                        .statusCode())
                .isEqualTo(200);
        assertThat(get("/api/v1/nodes/web", "Cookie", browser.cookieHeader(), "Origin", "https://127.0.0.1")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void tls_names_its_authorities_so_that_a_browser_without_such_a_certificate_asks_nobody() throws Exception {
        List<Principal> named = new CopyOnWriteArrayList<>();
        KeyManager none = (KeyManager) java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {X509KeyManager.class}, (self, method, arguments) -> {
                    if (method.getName().equals("chooseClientAlias") && arguments[1] != null) {
                        named.addAll(List.of((Principal[]) arguments[1]));
                    }
                    return null;
                });

        new RawHttp1Client(nodes.door.pki.clientTls(none), nodes.door.port(), "http/1.1").close();

        assertThat(named)
                .contains(Pem.certificate(Files.readString(SharedApiServer.pki().resolve("ca.crt")))
                        .getSubjectX500Principal());
    }

    @Test
    void a_watch_and_a_terminal_open_by_the_cookie_and_end_with_the_session() throws Exception {
        String exec = nodes.pod("echo/exec?container=a&command=sh&stdout=true");
        for (String origin : List.of("https://master.test:30000", "null", "")) {
            try (RawHttp1Client other = webSocket(exec, origin)) {
                assertThat(other.head()).startsWith("HTTP/1.1 403");
            }
        }
        try (RawHttp1Client watch = webSocket(
                        "/api/v1/nodes?watch=true&fieldSelector=metadata.name=web", "https://" + ConsoleClient.HOST);
                RawHttp1Client terminal = webSocket(exec, "https://" + ConsoleClient.HOST)) {
            assertThat(watch.head()).startsWith("HTTP/1.1 101");
            assertThat(watch.message()).startsWith("1:{\"type\":\"ADDED\"");
            assertThat(terminal.head()).startsWith("HTTP/1.1 101");
            assertThat(terminal.read(7)).isEqualTo("prompt>");
            assertThat(nodes.agent.requests.poll(10, TimeUnit.SECONDS))
                    .startsWith("GET /exec/")
                    .doesNotContainIgnoringCase("cookie");

            browser.fetch("DELETE", ConsoleClient.SESSION, "").expect(200);

            assertThat(watch.message()).startsWith("8:");
            assertThat(terminal.rest()).isEmpty();
        }
    }

    @Test
    void another_servers_page_gets_no_cookie_sets_none_and_does_not_run() {
        browser.visit(WEB + "/").refused(403, "Forbidden", "X-Nakhoda-Console");

        Answer page = browser.get(WEB + "/");

        assertThat(seen.get("Cookie")).isNull();
        assertThat(page.headers())
                .containsEntry(
                        "Content-Security-Policy", "sandbox; default-src 'none'; frame-ancestors 'none'\nimg-src *")
                .doesNotContainKeys("Set-Cookie", "Clear-Site-Data");
    }

    @Test
    void a_client_with_a_token_passes_on_its_own_cookies_but_not_the_consoles() throws Exception {
        HttpResponse<byte[]> page = get(
                WEB + "/",
                "Authorization",
                "Bearer " + TestHttpServer.TOKEN,
                "Cookie",
                "a=1; " + browser.cookieHeader());

        assertThat(seen.get("Cookie")).containsExactly("a=1");
        assertThat(page.headers().allValues("set-cookie")).hasSize(1);
    }

    @Test
    void a_port_is_open_while_the_right_and_the_session_last() {
        String namespace = SharedApiServer.namespace();
        String bindings = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + nodes.namespace + "/rolebindings";
        String wanted = "{namespace: " + nodes.namespace + ", resource: pods, name: web, port: 80}";
        ConsoleClient person = new ConsoleClient(SharedApiServer.server()).loggedIn(ConsoleClient.token(namespace));
        person.fetch("POST", PORTS, wanted).refused(403, "Forbidden", "pods/proxy");
        SharedApiServer.admin().post(bindings, """
                {metadata: {name: port}, roleRef: {kind: ClusterRole, name: cluster-admin},
                 subjects: [{kind: ServiceAccount, name: default, namespace: %s}]}""".formatted(namespace)).expect(201);
        String url = person.fetch("POST", PORTS, wanted).expect(200).path("url").asString();
        ConsoleClient tab = new ConsoleClient(SharedApiServer.server());

        tab.visit(url).refused(400, "BadRequest", "pod \"web\" has no IP address yet");
        tab.visit(url.replace("/port/", "/port/A")).refused(404, "NotFound");
        SharedApiServer.admin().delete(bindings + "/port").expect(200);
        tab.visit(url).refused(403, "Forbidden", namespace);
        person.fetch("DELETE", ConsoleClient.SESSION, "").expect(200);
        tab.visit(url).refused(401, "Unauthorized", "has expired");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "namespace: | {resource: pods, name: a, port: 80}",
                "resource: | {namespace: a, resource: nodes, name: a, port: 80}",
                "name: | {namespace: a, resource: pods, name: a/exec, port: 80}",
                "port: | {namespace: a, resource: pods, name: a, port: http}",
                "scheme: | {namespace: a, resource: pods, name: a, port: 80, scheme: ftp}"
            })
    void the_field_is_named_that_names_no_port(String field, String wanted) {
        browser.fetch("POST", PORTS, wanted).refused(400, "BadRequest", field);
    }

    /** A pod's address must not be one of this machine's loopback, and a node's may. */
    static ApiResponse withANodeForEachPod(ApiRequest request) {
        if (!request.path().contains("proxy")) {
            return SharedApiServer.server().handle(request);
        }
        RequestUri uri = RequestUri.of(WEB + RequestUri.of(request.uri()).after(7));
        return SharedApiServer.server()
                .handle(new ApiRequest(
                        request.method(),
                        UriDecoder.path(uri.path(), SharedApiServer.server()),
                        request.query(),
                        request.headers(),
                        request.body(),
                        request.credentials(),
                        null,
                        uri.toString(),
                        request.upload()));
    }

    @Test
    void a_ports_page_runs_in_a_sandbox_with_its_own_links_and_cookies() throws Exception {
        X509Certificate admin = nodes.door.pki.client("CN=ports,O=system:masters", "ca");
        try (StandaloneConsole console = new StandaloneConsole(Map.of(), ConsoleHttpTest::withANodeForEachPod)) {
            ConsoleClient person = new ConsoleClient(console, admin);
            person.logIn("{certificate: true}").expect(200);
            String url = person.fetch("POST", PORTS, "{namespace: a, resource: pods, name: web, port: 80}")
                    .expect(200)
                    .path("url")
                    .asString();

            Answer page = person.visit(url + "a%20b/?q=1");

            assertThat(page.text()).isEqualTo("<script src='" + url + "app.js'></script><a href='next'>/a%20b/?q=1");
            assertThat(seen.get("Cookie")).isNull();
            assertThat(page.headers().get("Content-Security-Policy"))
                    .startsWith("sandbox allow-scripts")
                    .doesNotContain("same-origin");
            assertThat(page.headers())
                    .containsEntry("Set-Cookie", "port.visit=1; HttpOnly; Path=" + url + "; SameSite=None; Secure")
                    .containsEntry("Access-Control-Allow-Origin", "null")
                    .doesNotContainKey("Clear-Site-Data");
            person.visit(url);
            assertThat(seen.get("Cookie")).containsExactly("visit=1");
            assertThat(person.visit(url.substring(0, url.length() - 1)).headers())
                    .containsEntry("Location", url);
            person.send("GET", url + "app.js", Map.of("sec-fetch-site", "same-origin", "sec-fetch-dest", "script"), "")
                    .refused(403, "Forbidden");
        }
    }
}
