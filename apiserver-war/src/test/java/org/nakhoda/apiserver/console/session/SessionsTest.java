package org.nakhoda.apiserver.console.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.ConsoleClient.SESSION;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.apiserver.proxy.TestPki;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.testing.ConsoleClient;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.StandaloneConsole;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestClient.Answer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Logging in to the console and out, and what ends a session. */
class SessionsTest {
    private static final String TICKETS = "/console/api/tickets";
    private static final String SECRETS = "/api/v1/namespaces/kube-system/secrets";

    private static X509Certificate jane;

    private final ApiHandler api = SharedApiServer.server();
    private final TestClient admin = SharedApiServer.admin();
    private final String namespace = SharedApiServer.namespace();
    private final String account = "system:serviceaccount:" + namespace + ":default";
    private final String token = ConsoleClient.token(namespace);

    @BeforeAll
    static void makeCertificate() throws Exception {
        jane = new TestPki(SharedApiServer.pki(), false).client("CN=jane,O=system:masters", "ca");
    }

    private static String ticket(ApiHandler api, Credentials credentials) {
        return "{ticket: '"
                + new TestClient(api, credentials)
                        .post(TICKETS, "{}")
                        .expect(201)
                        .path("ticket")
                        .asString() + "'}";
    }

    /** Those of the account. */
    private List<JsonNode> secrets() {
        return admin.get(SECRETS)
                .expect(200)
                .path("items")
                .valueStream()
                .filter(secret -> secret.at("/metadata/annotations")
                        .path("nakhoda.org/user")
                        .asString("")
                        .equals(account))
                .toList();
    }

    @Test
    void a_pasted_token_gives_a_cookie_that_has_its_rights_and_no_others() {
        ConsoleClient browser = new ConsoleClient(api);
        assertThat(browser.get(SESSION).expect(200).path("user").isNull()).isTrue();

        Answer answer = browser.logIn("{token: ' Bearer " + token + " '}");

        assertThat(answer.expect(200).at("/user/name").asString()).isEqualTo(account);
        assertThat(answer.headers().get("Set-Cookie"))
                .matches(
                        "__Host-nakhoda-session-\\w{8}=[\\w-]{43}; Path=/; Max-Age=604800; HttpOnly; SameSite=Strict; Secure");
        assertThat(browser.get(SESSION).expect(200)).isEqualTo(answer.json());
        assertThat(browser.user()).isEqualTo(account);
        browser.get(SECRETS).refused(403, "Forbidden", account);
        browser.fetch("POST", TICKETS, "{}").refused(401, "Unauthorized", "certificate or bearer token");
    }

    @Test
    void what_is_no_proof_is_refused_with_what_to_do() {
        ConsoleClient browser = new ConsoleClient(api);

        browser.logIn("{token: nonsense}").refused(401, "Unauthorized", "kubectl create token");
        browser.logIn("{token: ''}").refused(401, "Unauthorized");
        browser.logIn("{ticket: nonsense}").refused(401, "Unauthorized", "nakhoda console");
        browser.logIn("{certificate: true}").refused(401, "Unauthorized", "client certificate");
        browser.logIn("{token: 7}").refused(400, "BadRequest", "ticket", "token", "certificate");
        browser.logIn("").refused(400, "BadRequest");
        browser.logIn("{token: " + "x".repeat(40_000) + "}").refused(413, "RequestEntityTooLarge");
        assertThat(browser.fetch("PUT", SESSION, "{}").headers()).containsEntry("Allow", "DELETE, GET, POST");
        assertThat(browser.visit("/console/api/oidc").headers().get("Location"))
                .startsWith("/console/#/login?error=this%20master%20has%20no%20OpenID");
        assertThat(browser.cookies).isEmpty();
    }

    @Test
    void a_certificate_logs_in_when_it_is_asked_to_and_not_after_logging_out() {
        ConsoleClient browser = new ConsoleClient(api, jane);
        assertThat(browser.get(SESSION).expect(200).path("certificate").asString())
                .isEqualTo("jane");
        assertThat(browser.user()).isEmpty();

        browser.logIn("{certificate: true}").expect(200);
        assertThat(browser.user()).isEqualTo("jane");
        ConsoleClient before = browser.at(api);
        assertThat(browser.loggedIn(token).user()).isEqualTo(account);
        assertThat(before.user()).isEmpty();

        browser.fetch("DELETE", SESSION, "").expect(200);
        assertThat(browser.cookies).isEmpty();
        assertThat(browser.user()).isEmpty();
    }

    @Test
    void of_many_who_show_a_ticket_at_once_one_is_let_in() {
        String ticket = ticket(api, new Credentials(null, token));

        List<CompletableFuture<Integer>> tries = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> new ConsoleClient(api).logIn(ticket).status(), SharedApiServer.executor()))
                .toList();

        assertThat(tries.stream().map(CompletableFuture::join))
                .containsOnly(200, 401)
                .containsOnlyOnce(200);
    }

    @Test
    void a_session_and_its_watch_end_with_the_token_and_so_does_a_ticket() throws Exception {
        admin.post(
                        "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace + "/rolebindings",
                        "{metadata: {name: all}, roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: '%s'}]}"
                                .formatted(account))
                .expect(201);
        String ticket = ticket(api, new Credentials(null, token));
        ConsoleClient browser = new ConsoleClient(api).loggedIn(token);
        String watch = "/api/v1/namespaces/" + namespace + "/limitranges?watch=true";
        try (ApiResponse.FrameSource events =
                ((ApiResponse.Body.Frames) browser.open(watch).body()).source()) {
            CountDownLatch told = new CountDownLatch(1);
            assertThat(events.poll()).isNull();
            events.onReady(told::countDown);

            admin.delete("/api/v1/namespaces/" + namespace + "/serviceaccounts/default")
                    .expect(200);

            assertThat(browser.user()).isEmpty();
            new ConsoleClient(api).logIn(ticket).refused(401, "Unauthorized");
            assertThat(told.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(events.ended()).isTrue();
        }
    }

    @Test
    void what_is_stored_tells_nothing_and_is_worthless_when_it_is_put_back() {
        ConsoleClient browser = new ConsoleClient(api).loggedIn(token);
        String cookie = browser.cookies.values().iterator().next();
        ObjectNode stored = secrets().get(0).asObject();
        byte[] content = Base64.getDecoder().decode(stored.at("/data/sealed").asString());
        assertThat(stored + new String(content, StandardCharsets.ISO_8859_1)).doesNotContain(cookie, token);

        browser.at(api).fetch("DELETE", SESSION, "").expect(200);
        assertThat(secrets()).isEmpty();
        stored.withObject("/metadata").remove(List.of("resourceVersion", "managedFields"));
        admin.post(SECRETS, stored.toString()).expect(201);

        assertThat(browser.user()).isEmpty();
    }

    @Test
    void another_sessions_content_under_ones_own_name_is_worthless() {
        ConsoleClient browser = new ConsoleClient(api).loggedIn(token);
        String own = secrets().get(0).at("/metadata/name").asString();
        new ConsoleClient(api).loggedIn(token);
        JsonNode other = secrets().stream()
                .filter(one -> !one.at("/metadata/name").asString().equals(own))
                .findFirst()
                .orElseThrow();

        admin.merge(SECRETS + "/" + own, "{data: " + other.path("data") + "}").expect(200);

        assertThat(browser.user()).isEmpty();
    }

    @Test
    void nobody_fills_the_store_with_tickets() {
        String first = ticket(api, new Credentials(null, token));
        for (int i = 0; i < 64; i++) {
            ticket(api, new Credentials(null, token));
        }

        assertThat(secrets()).hasSize(64);
        new ConsoleClient(api).logIn(first).refused(401, "Unauthorized");
    }

    @Test
    void the_accounts_of_a_namespace_share_a_limit() {
        String first = ticket(api, new Credentials(null, token));
        String ofAnotherNamespace =
                ticket(api, new Credentials(null, ConsoleClient.token(SharedApiServer.namespace())));
        for (String name : List.of("a", "b")) {
            admin.post("/api/v1/namespaces/" + namespace + "/serviceaccounts", "{metadata: {name: " + name + "}}")
                    .expect(201);
            Credentials other = new Credentials(null, accountToken(name, "{}"));
            for (int i = 0; i < 64; i++) {
                ticket(api, other);
            }
        }

        new ConsoleClient(api).logIn(first).refused(401, "Unauthorized");
        new ConsoleClient(api).logIn(ofAnotherNamespace).expect(200);
    }

    @Test
    void an_inflated_token_is_not_stored() {
        String inflated = accountToken(
                "default",
                "{spec: {audiences: ['https://kubernetes.default.svc.cluster.local', " + "a".repeat(8000) + "]}}");

        new TestClient(api, new Credentials(null, inflated))
                .post(TICKETS, "{}")
                .refused(413, "RequestEntityTooLarge", "fewer audiences");
        new ConsoleClient(api).logIn("{token: '" + inflated + "'}").refused(413, "RequestEntityTooLarge");
        assertThat(secrets()).isEmpty();
    }

    private String accountToken(String name, String request) {
        return admin.post("/api/v1/namespaces/" + namespace + "/serviceaccounts/" + name + "/token", request)
                .expect(201)
                .at("/status/token")
                .asString();
    }

    @Test
    void a_session_slides_while_it_is_used_but_not_past_its_lifetime() throws Exception {
        try (StandaloneConsole console =
                new StandaloneConsole(Map.of("session-idle", "30m", "session-lifetime", "1h"))) {
            String ticket = ticket(console, new Credentials(jane, null));
            ConsoleClient busy = new ConsoleClient(console, jane);
            ConsoleClient idle = new ConsoleClient(console, jane);
            busy.logIn("{certificate: true}").expect(200);
            idle.logIn("{certificate: true}").expect(200);

            console.pass(Duration.ofMinutes(25));
            assertThat(busy.user()).isEqualTo("jane");
            assertThat(idle.get(SESSION).expect(200).at("/user/name").asString())
                    .isEqualTo("jane");
            new ConsoleClient(console).logIn(ticket).refused(401, "Unauthorized", "expired");

            console.pass(Duration.ofMinutes(25));
            assertThat(busy.user()).isEqualTo("jane");
            assertThat(idle.user()).isEmpty();

            console.pass(Duration.ofMinutes(10));
            assertThat(busy.user()).isEmpty();
            assertThat(busy.at(api).user()).isEqualTo("jane");
            console.console.beginSweeping();
            assertThat(busy.at(api).user()).isEmpty();
        }
    }

    @Test
    void a_session_does_not_outlive_its_certificate() throws Exception {
        try (StandaloneConsole console =
                new StandaloneConsole(Map.of("session-idle", "900000h", "session-lifetime", "900000h"))) {
            ConsoleClient browser = new ConsoleClient(console, jane);
            Instant end = jane.getNotAfter().toInstant();
            assertThat(browser.logIn("{certificate: true}")
                            .expect(200)
                            .path("expires")
                            .asString())
                    .isEqualTo(end.toString());

            console.pass(Duration.between(console.instant(), end));

            assertThat(browser.user()).isEmpty();
        }
    }

    @Test
    void below_a_path_and_without_tls_the_cookie_and_the_redirects_fit() {
        Map<String, String> way = Map.of(
                "x-forwarded-proto",
                "http",
                "x-forwarded-prefix",
                "/nakhoda",
                "x-nakhoda-console",
                "1",
                "origin",
                "http://" + ConsoleClient.HOST);
        ConsoleClient browser = new ConsoleClient(api);

        assertThat(browser.send("POST", SESSION, way, "{token: " + token + "}")
                        .headers()
                        .get("Set-Cookie"))
                .matches(
                        "nakhoda-session-\\w{8}=[\\w-]{43}; Path=/nakhoda/; Max-Age=604800; HttpOnly; SameSite=Strict");
        browser.send("GET", "/apis", way, "").expect(200);
        assertThat(browser.send("GET", "/console", way, "").headers()).containsEntry("Location", "/nakhoda/console/");
    }

    @ParameterizedTest
    @CsvSource({
        "sec-fetch-site, same-site",
        "sec-fetch-site, cross-site",
        "origin, https://master.test:30000",
        "origin, http://master.test:6443",
        "origin, null"
    })
    void other_sites_and_other_ports_can_use_neither_the_cookie_nor_the_certificate(String header, String value) {
        ConsoleClient browser = new ConsoleClient(api, jane);
        Map<String, String> foreign = Map.of(header, value);
        String maps = "/api/v1/namespaces/" + namespace + "/configmaps";
        browser.send("POST", maps, foreign, "{metadata: {name: m}}").refused(401, "Unauthorized");
        browser.send("POST", SESSION, foreign, "{certificate: true}").refused(403, "Forbidden", "cross-site requests");
        browser.send("POST", TICKETS, foreign, "{}").refused(403, "Forbidden", "cross-site requests");

        browser.logIn("{certificate: true}").expect(200);
        browser.send("POST", maps, foreign, "{metadata: {name: m}}").refused(403, "Forbidden", "cross-site requests");
        browser.send("GET", maps, foreign, "").refused(403, "Forbidden", "cross-site requests");
        browser.send("DELETE", SESSION, foreign, "").refused(403, "Forbidden", "cross-site requests");
        browser.send("POST", maps, Map.of(), "{metadata: {name: m}}").refused(403, "Forbidden", "X-Nakhoda-Console");

        browser.visit(maps).expect(200);
        browser.fetch("POST", maps, "{metadata: {name: m}}").expect(201);
    }
}
