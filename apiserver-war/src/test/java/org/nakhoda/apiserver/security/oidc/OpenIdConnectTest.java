package org.nakhoda.apiserver.security.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.ConsoleClient.SESSION;

import com.nimbusds.jose.JWSAlgorithm;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.proxy.TestPki;
import org.nakhoda.apiserver.testing.ConsoleClient;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.StandaloneConsole;
import org.nakhoda.apiserver.testing.TestOidcProvider;
import org.nakhoda.apiserver.testing.TestOidcProvider.Reply;

/** ID tokens, and the console's login at their provider. */
class OpenIdConnectTest {
    private static final String ADA = "ada@example.test";

    private static SSLContext tls;

    @TempDir
    Path folder;

    private TestOidcProvider provider;
    private StandaloneConsole console;
    private ConsoleClient browser;

    @BeforeAll
    static void makeCertificate() throws Exception {
        tls = new TestPki(SharedApiServer.pki(), false).serverTls("ip:127.0.0.1");
    }

    @BeforeEach
    void begin() throws IOException {
        provider = new TestOidcProvider(tls, folder);
        console = new StandaloneConsole(provider.settings(SharedApiServer.pki().resolve("ca.crt")));
        provider.clock = console;
        browser = new ConsoleClient(console);
    }

    @AfterEach
    void end() {
        console.close();
        provider.close();
    }

    private String leave() {
        return browser.visit("/console/api/oidc").headers().get("Location");
    }

    /** Where the browser ends up. */
    private String comeBack(String uri) {
        return URLDecoder.decode(
                browser.send("GET", uri, Map.of("sec-fetch-site", "cross-site"), "")
                        .headers()
                        .get("Location"),
                StandardCharsets.UTF_8);
    }

    private int status(String token) {
        return new ConsoleClient(console).logIn("{token: " + token + "}").status();
    }

    @Test
    void a_token_counts_only_if_all_is_right_with_it() {
        assertThat(status(provider.token("{email_verified: true, groups: one, aud: nakhoda}")))
                .isEqualTo(200);

        for (String claims : List.of(
                "{aud: other}",
                "{exp: 1}",
                "{exp: null}",
                "{nbf: 1e30}",
                "{tenant: theirs}",
                "{email: ''}",
                "{email: 7}",
                "{email_verified: false}",
                "{groups: [1]}",
                "{iss: 'https://127.0.0.1'}")) {
            assertThat(status(provider.token(claims))).as(claims).isEqualTo(401);
        }
        String good = provider.token("{}");
        String claims = good.substring(good.indexOf('.'), good.lastIndexOf('.') + 1);
        assertThat(List.of(
                        provider.token("{}", TestOidcProvider.KEYS.get(1), JWSAlgorithm.RS256),
                        provider.token("{}", provider.key, JWSAlgorithm.RS512),
                        SessionCipher.text("{\"alg\":\"none\"}".getBytes(StandardCharsets.UTF_8)) + claims,
                        provider.token("{sub: '18'}").replaceFirst("\\..*\\.", claims)))
                .allSatisfy(token -> assertThat(status(token)).isEqualTo(401));
        assertThat(provider.keyFetches).hasValue(1);
    }

    @Test
    void keys_are_fetched_when_they_are_needed_and_again_when_they_have_changed() {
        assertThat(provider.keyFetches).hasValue(0);
        String old = provider.token("{}");
        provider.down = true;
        browser.logIn("{token: " + old + "}").refused(503, "ServiceUnavailable", provider.issuer());
        provider.down = false;
        console.pass(Duration.ofSeconds(6));
        assertThat(status(old)).isEqualTo(200);

        provider.key = TestOidcProvider.KEYS.get(1);
        console.pass(Duration.ofSeconds(6));

        assertThat(status(provider.token("{}"))).isEqualTo(200);
        assertThat(status(old)).isEqualTo(401);
        provider.down = true;
        console.pass(Duration.ofHours(1));
        assertThat(status(provider.token("{}"))).isEqualTo(200);
    }

    @Test
    void an_oversized_response_of_the_provider_is_not_read() {
        provider.padding = "x".repeat(1 << 20);

        browser.logIn("{token: " + provider.token("{}") + "}").refused(503, "ServiceUnavailable", provider.issuer());
        assertThat(provider.keyFetches).hasValue(0);
    }

    @Test
    void a_session_of_a_pasted_token_ends_with_it() {
        assertThat(browser.loggedIn(provider.token("{}")).user()).isEqualTo(ADA);

        console.pass(Duration.ofMinutes(10));

        assertThat(browser.user()).isEmpty();
    }

    @Test
    void a_person_logs_in_at_the_provider_and_stays_for_as_long_as_that_says_so() {
        String address = leave();
        assertThat(address)
                .startsWith(provider.issuer() + "/auth?")
                .contains(
                        "code_challenge_method=S256",
                        "access_type=offline",
                        "prompt=consent+select_account",
                        "scope=openid+email+profile+offline_access",
                        "redirect_uri=https%3A%2F%2Fmaster.test%3A6443%2Fconsole%2Fapi%2Foidc%2Fcallback");
        assertThat(comeBack(provider.logIn(address))).isEqualTo("/console/");
        assertThat(browser.cookies).hasSize(1);
        assertThat(browser.get(SESSION).expect(200).at("/user/groups"))
                .hasToString("[\"sso:ops\",\"system:authenticated\"]");

        console.pass(Duration.ofMinutes(11));
        List<CompletableFuture<String>> atOnce = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(browser::user, SharedApiServer.executor()))
                .toList();
        assertThat(atOnce.stream().map(CompletableFuture::join)).containsOnly(ADA);
        assertThat(browser.get(SESSION).expect(200).at("/user/groups/0").asString())
                .isEqualTo("sso:round1");

        console.pass(Duration.ofMinutes(11));
        provider.down = true;
        browser.get("/apis").refused(503, "ServiceUnavailable", provider.issuer());
        provider.down = false;
        assertThat(browser.user()).isEqualTo(ADA);
        assertThat(provider.refreshes).hasValue(2);

        console.pass(Duration.ofMinutes(11));
        provider.refreshTokens.clear();
        assertThat(browser.user()).isEmpty();
    }

    @Test
    void a_failed_refresh_ends_a_session_only_if_the_provider_has_refused_its_token() {
        comeBack(provider.logIn(leave()));
        console.pass(Duration.ofMinutes(11));

        for (Reply failure : List.of(
                new Reply(401, "{\"error\": \"invalid_client\"}"),
                new Reply(403, "{\"error\": \"Forbidden\"}"),
                new Reply(404, "no such route"),
                new Reply(200, "<html>maintenance</html>"))) {
            provider.tokenReply = failure;
            browser.get("/apis").refused(503, "ServiceUnavailable", provider.issuer());
        }
        provider.tokenReply = null;
        assertThat(browser.user()).isEqualTo(ADA);

        for (Reply refusal : List.of(
                new Reply(400, "{\"error\": \"invalid_request\"}"), new Reply(200, "{\"access_token\": \"a\"}"))) {
            provider.tokenReply = null;
            assertThat(comeBack(provider.logIn(leave()))).isEqualTo("/console/");
            console.pass(Duration.ofMinutes(11));
            provider.tokenReply = refusal;
            assertThat(browser.user()).isEmpty();
        }
    }

    @Test
    void only_the_login_that_this_browser_has_begun_can_be_finished() {
        String others = provider.logIn(
                new ConsoleClient(console).visit("/console/api/oidc").headers().get("Location"));
        assertThat(comeBack(others)).startsWith("/console/#/login?error=this login was not started");

        String address = leave();
        String own = provider.logIn(address);
        String state = own.substring(own.indexOf("&state="));
        assertThat(comeBack(others)).contains("not started");
        assertThat(comeBack(others.substring(0, others.indexOf("&state=")) + state))
                .contains("invalid_grant");
        assertThat(comeBack(provider.logIn(address.replace("nonce=", "nonce=x"))))
                .contains("for a different login");
        assertThat(comeBack("/console/api/oidc/callback?error=access_denied" + state))
                .contains("access_denied");
        console.pass(Duration.ofMinutes(16));
        assertThat(comeBack(own)).contains("or has expired");
        assertThat(browser.user()).isEmpty();
    }
}
