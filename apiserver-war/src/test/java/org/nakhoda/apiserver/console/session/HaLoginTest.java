package org.nakhoda.apiserver.console.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.ConsoleClient.SESSION;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.server.ApiServer;
import org.nakhoda.apiserver.testing.ConsoleClient;
import org.nakhoda.apiserver.testing.HaApiServers;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestOidcProvider;

/** Two masters with a provider of OpenID Connect and an audit log. */
class HaLoginTest {
    private static final String ADA = "ada@example.test";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir
    static Path folder;

    private static TestOidcProvider provider;
    private static HaApiServers cluster;

    private final ApiServer leader = cluster.node("a").server;
    private final ApiServer follower = cluster.node("b").server;

    @BeforeAll
    static void start() throws Exception {
        provider = new TestOidcProvider(HaApiServers.serverTls("ip:127.0.0.1"), folder);
        Path policy = Files.writeString(
                folder.resolve("policy.yaml"),
                "{apiVersion: audit.k8s.io/v1, kind: Policy, omitStages: [RequestReceived], rules: [{level: RequestResponse}]}");
        cluster = new HaApiServers(name -> {
            Map<String, String> settings = new HashMap<>(provider.settings(HaApiServers.authority()));
            settings.put("audit-policy-file", policy.toString());
            settings.put("audit-log-path", folder.resolve(name).toString());
            return settings;
        });
    }

    @AfterAll
    static void stop() {
        cluster.close();
        provider.close();
    }

    @Test
    void a_ticket_works_once_among_all_masters_and_its_session_at_each() {
        TestClient admin = cluster.node("b").admin();
        String ticket = "{ticket: '"
                + admin.post("/console/api/tickets", "{}")
                        .expect(201)
                        .path("ticket")
                        .asString() + "'}";
        assertThat(admin.get("/console/api/masters").expect(200).path("servers"))
                .hasSize(2);
        ConsoleClient browser = new ConsoleClient(follower);

        browser.logIn(ticket).expect(200);

        new ConsoleClient(leader).logIn(ticket).refused(401, "Unauthorized");
        assertThat(browser.at(leader).user()).isEqualTo("admin");
        browser.fetch("POST", MAPS, "{metadata: {name: through-the-follower}}").expect(201);
        browser.at(leader).fetch("DELETE", SESSION, "").expect(200);
        assertThat(browser.user()).isEmpty();
    }

    @Test
    void a_login_that_one_master_has_begun_is_finished_by_another_and_audited_without_secrets() throws IOException {
        ConsoleClient before = new ConsoleClient(leader);
        String back = provider.logIn(before.visit("/console/api/oidc").headers().get("Location"));
        ConsoleClient browser = before.at(follower);

        assertThat(browser.visit(back).headers()).containsEntry("Location", "/console/");
        browser.get(MAPS).refused(403, "Forbidden", ADA);
        String cookie = browser.cookies.values().iterator().next();
        browser.fetch("DELETE", SESSION, "").expect(200);

        String log = Files.readString(folder.resolve("b"));
        assertThat(log.lines()
                        .map(Json::parse)
                        .filter(event -> event.at("/user/username").asString("").equals(ADA))
                        .map(event -> event.path("verb").asString() + " "
                                + event.path("requestURI").asString()))
                .containsExactly("get /console/api/oidc/callback", "list " + MAPS, "delete " + SESSION);
        assertThat(log).doesNotContain(cookie, "code=").doesNotContain(provider.refreshTokens);
    }

    @Test
    void the_api_takes_and_reviews_id_tokens_but_never_on_a_connections_thread() {
        String token = provider.token("{}");
        Credentials bearer = new Credentials(null, token);
        String reviews = "/apis/authentication.k8s.io/v1/tokenreviews";
        TestClient admin = cluster.node("a").admin();

        new TestClient(leader, bearer).get(MAPS).refused(403, "Forbidden", "User \"" + ADA + "\"");
        assertThat(admin.post(reviews, "{spec: {token: " + token + "}}")
                        .expect(201)
                        .at("/status/user"))
                .isEqualTo(Yaml.parse("{username: " + ADA + ", groups: ['sso:ops', 'system:authenticated']}"));
        assertThat(admin.post(reviews, "{spec: {audiences: [vault], token: " + token + "}}")
                        .expect(201)
                        .at("/status/error")
                        .asString())
                .contains("only for the API server");
        assertThat(admin.post(reviews, "{spec: {token: " + provider.token("{exp: 1}") + "}}")
                        .expect(201)
                        .at("/status/error")
                        .asString())
                .contains("has expired");
        assertThat(leader.handleAtOnce(new ApiRequest(
                        "GET",
                        List.of("api", "v1", "namespaces", "default"),
                        Map.of(),
                        Map.of(),
                        new byte[0],
                        bearer,
                        null)))
                .isEmpty();
    }
}
