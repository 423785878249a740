package org.nakhoda.apiserver.testing;

import java.io.ByteArrayOutputStream;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.testing.TestClient.Answer;

/** Asks as the console does in a browser, and keeps cookies. */
public final class ConsoleClient {
    public static final String SESSION = "/console/api/session";
    public static final String HOST = "master.test:6443";

    public final Map<String, String> cookies = new ConcurrentHashMap<>();

    private final ApiHandler api;
    private final X509Certificate certificate;

    public ConsoleClient(ApiHandler api) {
        this(api, null);
    }

    public ConsoleClient(ApiHandler api, X509Certificate certificate) {
        this.api = api;
        this.certificate = certificate;
    }

    /** With what it has now, at another master. */
    public ConsoleClient at(ApiHandler other) {
        ConsoleClient moved = new ConsoleClient(other, certificate);
        moved.cookies.putAll(cookies);
        return moved;
    }

    /** By a script of the console. */
    public Answer fetch(String method, String uri, String yaml) {
        return send(method, uri, Map.of("x-nakhoda-console", "1", "sec-fetch-site", "same-origin"), yaml);
    }

    public Answer get(String uri) {
        return fetch("GET", uri, "");
    }

    /** By its address bar. */
    public Answer visit(String uri) {
        return send("GET", uri, Map.of("sec-fetch-site", "none", "accept", "text/html,*/*"), "");
    }

    public Answer send(String method, String uri, Map<String, String> further, String yaml) {
        Answer answer = client(request -> whole(api.handle(request)))
                .send(method, uri, headers(further), yaml.isEmpty() ? new byte[0] : Json.bytes(Yaml.parse(yaml)));
        answer.headers().getOrDefault("Set-Cookie", "").lines().forEach(line -> {
            String[] pair = line.substring(0, line.indexOf(';')).split("=", 2);
            cookies.compute(pair[0], (name, old) -> line.contains("Max-Age=0") ? null : pair[1]);
        });
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(answer.headers());
        return new Answer(answer.status(), headers, answer.bytes());
    }

    /** For an answer over time. */
    public ApiResponse open(String uri) {
        return client(api).respond("GET", uri, headers(Map.of("x-nakhoda-console", "1")), new byte[0]);
    }

    /** Another server's page comes over time. */
    private static ApiResponse whole(ApiResponse answer) {
        if (!(answer.body() instanceof ApiResponse.Body.Frames frames)) {
            return answer;
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (ApiResponse.FrameSource source = frames.source()) {
            for (byte[] piece = source.poll(); piece != null || !source.ended(); piece = source.poll()) {
                if (piece == null) {
                    CompletableFuture<Void> ready = new CompletableFuture<>();
                    source.onReady(() -> ready.complete(null));
                    ready.orTimeout(60, TimeUnit.SECONDS).join();
                } else {
                    all.writeBytes(piece);
                }
            }
        }
        return new ApiResponse(
                answer.status(), answer.headers(), new ApiResponse.Body.Whole(frames.contentType(), all.toByteArray()));
    }

    private TestClient client(ApiHandler way) {
        return new TestClient(way, new Credentials(certificate, null));
    }

    private Map<String, String> headers(Map<String, String> further) {
        Map<String, String> headers =
                new HashMap<>(Map.of("host", HOST, "user-agent", "Mozilla/5.0", "content-type", "application/json"));
        if (!cookies.isEmpty()) {
            headers.put("cookie", cookieHeader());
        }
        headers.putAll(further);
        return headers;
    }

    public String cookieHeader() {
        return cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
    }

    public Answer logIn(String yaml) {
        return fetch("POST", SESSION, yaml);
    }

    public ConsoleClient loggedIn(String token) {
        logIn("{token: '" + token + "'}").expect(200);
        return this;
    }

    /** Whom the API takes it for; empty for nobody. */
    public String user() {
        Answer answer = fetch("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", "{metadata: {}}");
        return answer.status() == 401
                ? ""
                : answer.expect(201).at("/status/userInfo/username").asString();
    }

    /** A token of a namespace's default account. */
    public static String token(String namespace) {
        return SharedApiServer.admin()
                .post(
                        "/api/v1/namespaces/" + namespace + "/serviceaccounts/default/token",
                        "{spec: {expirationSeconds: 86400}}")
                .expect(201)
                .at("/status/token")
                .asString();
    }
}
