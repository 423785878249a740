package org.nakhoda.it.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.it.cluster.ExtensionAddress;
import org.nakhoda.it.cluster.Pki;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An OpenID Connect provider, a mutating and a validating admission webhook, and an aggregated API, on one HTTPS port. The last three
 * record whom the API server presents as the caller.
 */
final class ExtensionServer implements AutoCloseable {
    static final String API = "/apis/extension.example.test/v1";

    private static final String DISCOVERY = """
            {kind: APIResourceList, apiVersion: v1, groupVersion: extension.example.test/v1,
             resources: [{name: echoes, singularName: echo, namespaced: true, kind: Echo, verbs: [get, create]}]}
            """;

    private final ExtensionAddress address;
    private final RSAKey key;
    private final HttpsServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, List<Call>> calls = new ConcurrentHashMap<>();

    /**
     * A request of the API server.
     *
     * @param users every user name in it; there must be one
     * @param everything all its headers, and the user information in its body
     */
    record Call(List<String> users, List<String> groups, String everything) {}

    /** @param frontProxyCa in PEM; the aggregated API trusts identity headers only from a client that this CA has certified */
    ExtensionServer(ExtensionAddress address, String frontProxyCa) throws IOException, JOSEException {
        this.address = address;
        this.key = new RSAKeyGenerator(2048).keyID("key").generate();
        Path ca = Files.writeString(address.directory().resolve("front-proxy-ca.crt"), frontProxyCa);
        this.server = HttpsServer.create(new InetSocketAddress(address.host(), address.port()), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(Pki.contextOf(address.directory(), "server", ca)) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters tls = getSSLContext().getDefaultSSLParameters();
                tls.setWantClientAuth(true);
                parameters.setSSLParameters(tls);
            }
        });
        server.setExecutor(threads);
        server.createContext("/oidc/", this::provide);
        server.createContext("/webhook/", this::admit);
        server.createContext(API, this::aggregate);
        server.start();
    }

    String idToken(String email, String group) {
        ObjectNode claims = Json.object()
                .put("iss", address.issuer())
                .put("aud", ExtensionAddress.CLIENT_ID)
                .put("sub", "17")
                .put("email", email)
                .put("exp", Instant.now().plus(Duration.ofHours(1)).getEpochSecond());
        claims.putArray("groups").add(group);
        JWSObject token = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                new Payload(claims.toString()));
        try {
            token.sign(new RSASSASigner(key));
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
        return token.serialize();
    }

    /** The calls about the object of this name. */
    List<Call> calls(String name) {
        return calls.getOrDefault(name, List.of());
    }

    private void provide(HttpExchange exchange) throws IOException {
        respond(
                exchange,
                200,
                exchange.getRequestURI().getPath().endsWith("/keys")
                        ? Json.parse(new JWKSet(key).toString())
                        : Json.object()
                                .put("issuer", address.issuer())
                                .put("jwks_uri", address.issuer() + "/keys")
                                .put("authorization_endpoint", address.issuer() + "/authorize")
                                .put("token_endpoint", address.issuer() + "/token"));
    }

    private void admit(HttpExchange exchange) throws IOException {
        JsonNode request = Json.parse(exchange.getRequestBody().readAllBytes()).path("request");
        JsonNode user = request.path("userInfo");
        add(
                request.at("/object/metadata/name").asString(),
                new Call(
                        List.of(user.path("username").asString("")),
                        user.path("groups")
                                .valueStream()
                                .map(JsonNode::asString)
                                .toList(),
                        text(exchange.getRequestHeaders()) + user));
        ObjectNode review =
                Json.object().put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
        review.putObject("response").put("uid", request.path("uid").asString()).put("allowed", true);
        respond(exchange, 200, review);
    }

    private void aggregate(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        byte[] body = exchange.getRequestBody().readAllBytes();
        boolean get = exchange.getRequestMethod().equals("GET");
        if (!isFrontProxy((HttpsExchange) exchange)) {
            respond(exchange, 401, Json.object());
        } else if (path.equals(API)) {
            respond(exchange, get ? 200 : 405, Yaml.parse(DISCOVERY));
        } else {
            Headers headers = exchange.getRequestHeaders();
            add(
                    get
                            ? path.substring(path.lastIndexOf('/') + 1)
                            : Json.parse(body).at("/metadata/name").asString(),
                    new Call(
                            headers.getOrDefault("X-Remote-User", List.of()),
                            headers.getOrDefault("X-Remote-Group", List.of()),
                            text(headers)));
            respond(exchange, get ? 200 : 201, Json.object().put("kind", "Echo"));
        }
    }

    private static boolean isFrontProxy(HttpsExchange exchange) {
        try {
            return exchange.getSSLSession().getPeerPrincipal().getName().equals("CN=front-proxy-client");
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    private void add(String name, Call call) {
        calls.computeIfAbsent(name, absent -> new CopyOnWriteArrayList<>()).add(call);
    }

    private static String text(Headers headers) {
        StringBuilder text = new StringBuilder();
        headers.forEach((name, values) -> text.append(name.toLowerCase(Locale.ROOT))
                .append(": ")
                .append(values)
                .append(' '));
        return text.toString();
    }

    private static void respond(HttpExchange exchange, int code, JsonNode body) throws IOException {
        try (exchange) {
            byte[] bytes = Json.bytes(body);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
