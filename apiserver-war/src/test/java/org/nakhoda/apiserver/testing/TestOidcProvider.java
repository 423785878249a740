package org.nakhoda.apiserver.testing;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.request.UriDecoder;
import tools.jackson.databind.node.ObjectNode;

/** An OpenID Connect provider on loopback, as strict as a real one: a code and a refresh token work once. */
public final class TestOidcProvider implements AutoCloseable {
    public static final List<RSAKey> KEYS = List.of(key("first"), key("second"));

    public final AtomicInteger refreshes = new AtomicInteger();
    public final AtomicInteger keyFetches = new AtomicInteger();
    public final Set<String> refreshTokens = ConcurrentHashMap.newKeySet();
    public volatile RSAKey key = KEYS.get(0);
    public volatile boolean down;

    /** What the token endpoint, or a proxy in front of it, answers instead of granting; null if it works. */
    public volatile Reply tokenReply;

    public volatile String padding = "";
    public volatile InstantSource clock = InstantSource.system();

    private final HttpsServer server =
            HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, Map<String, List<String>>> codes = new ConcurrentHashMap<>();
    private final Path secretFile;

    public record Reply(int status, String body) {}

    public TestOidcProvider(SSLContext tls, Path folder) throws IOException {
        secretFile = Files.writeString(folder.resolve("secret"), "s3cret+/\n");
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(SharedApiServer.executor());
        server.createContext("/realm/", this::serve);
        server.start();
    }

    private static RSAKey key(String id) {
        try {
            return new RSAKeyGenerator(2048).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    public String issuer() {
        return "https://127.0.0.1:" + server.getAddress().getPort() + "/realm";
    }

    public Map<String, String> settings(Path authority) {
        return Map.of(
                "oidc-issuer-url",
                issuer(),
                "oidc-client-id",
                "nakhoda",
                "oidc-client-secret-file",
                secretFile.toString(),
                "oidc-ca-file",
                authority.toString(),
                "oidc-username-claim",
                "email",
                "oidc-groups-claim",
                "groups",
                "oidc-groups-prefix",
                "sso:",
                "oidc-auth-parameters",
                "access_type=offline, prompt=consent select_account",
                "oidc-required-claim",
                "tenant=ours");
    }

    /** Of Ada, for ten minutes, with these claims in the place of the usual ones. */
    public String token(String yaml) {
        return token(yaml, key, JWSAlgorithm.RS256);
    }

    public String token(String yaml, RSAKey signer, JWSAlgorithm algorithm) {
        ObjectNode claims = Yaml.parse(
                        "{aud: [nakhoda, other], sub: '17', email: ada@example.test, groups: [ops], tenant: ours}")
                .asObject()
                .put("iss", issuer())
                .put("exp", clock.instant().plusSeconds(600).getEpochSecond())
                .setAll(Yaml.parse(yaml).asObject());
        JWSObject token = new JWSObject(
                new JWSHeader.Builder(algorithm).keyID(signer.getKeyID()).build(), new Payload(claims.toString()));
        try {
            token.sign(new RSASSASigner(signer));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return token.serialize();
    }

    /** Ada logs in at this address; returns the path and the query to which her browser is sent back. */
    public String logIn(String address) {
        Map<String, List<String>> asked = UriDecoder.query(URI.create(address).getRawQuery());
        String code = UUID.randomUUID().toString();
        codes.put(code, asked);
        return URI.create(asked.get("redirect_uri").get(0)).getPath() + "?code=" + code + "&state="
                + asked.get("state").get(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String page = exchange.getRequestURI().getPath().substring("/realm/".length());
            Reply reply = tokenReply;
            if (reply != null && page.equals("token")) {
                exchange.sendResponseHeaders(reply.status(), 0);
                exchange.getResponseBody().write(reply.body().getBytes(StandardCharsets.UTF_8));
                return;
            }
            ObjectNode answer = down
                    ? Json.object()
                    : switch (page) {
                        case "keys" -> {
                            keyFetches.incrementAndGet();
                            yield Json.parse(new JWKSet(key).toString()).asObject();
                        }
                        case "token" -> grant(exchange);
                        default ->
                            Json.object()
                                    .put("issuer", issuer())
                                    .put("padding", padding)
                                    .put("jwks_uri", issuer() + "/keys")
                                    .put("authorization_endpoint", issuer() + "/auth")
                                    .put("token_endpoint", issuer() + "/token");
                    };
            exchange.sendResponseHeaders(down ? 503 : answer.has("error") ? 400 : 200, 0);
            exchange.getResponseBody().write(Json.bytes(answer));
        }
    }

    private ObjectNode grant(HttpExchange exchange) throws IOException {
        Map<String, List<String>> form =
                UriDecoder.query(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        String client = Base64.getEncoder().encodeToString("nakhoda:s3cret%2B%2F".getBytes(StandardCharsets.UTF_8));
        if (!("Basic " + client).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            return Json.object().put("error", "invalid_client");
        }
        if (form.get("grant_type").contains("refresh_token")) {
            return refreshTokens.remove(form.get("refresh_token").get(0))
                    ? granted("{groups: [round" + refreshes.incrementAndGet() + "]}")
                    : Json.object().put("error", "invalid_grant");
        }
        Map<String, List<String>> asked = codes.remove(form.get("code").get(0));
        return asked != null
                        && asked.get("redirect_uri").equals(form.get("redirect_uri"))
                        && asked.get("code_challenge")
                                .contains(SessionCipher.text(SessionCipher.digest(
                                        form.get("code_verifier").get(0))))
                ? granted("{nonce: '" + asked.get("nonce").get(0) + "'}")
                : Json.object().put("error", "invalid_grant");
    }

    private ObjectNode granted(String claims) {
        String refreshToken = UUID.randomUUID().toString();
        refreshTokens.add(refreshToken);
        return Json.object().put("id_token", token(claims)).put("refresh_token", refreshToken);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
